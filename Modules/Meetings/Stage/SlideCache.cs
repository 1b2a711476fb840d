using System.Text.Json;
using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>A page in one answer, so that a turn costs a phone one request.</summary>
/// <param name="Name">Of its deck.</param>
/// <param name="Picture">
/// Base64 of WebP, or of JPEG if it is large. Absent for a page of text, and once the room's media have expired.
/// </param>
public sealed record SlideView(string Name, string Text, byte[]? Picture);

/// <summary>The pages that were asked for last, ready to send. It does not ask who may see them.</summary>
public sealed class SlideCache(Decks decks, MediaStore media, TimeProvider clock) : IWebFeature
{
    private const int MaxPages = 64;

    /// <summary>So that a picture which has expired is not served for long.</summary>
    private static readonly TimeSpan Kept = TimeSpan.FromMinutes(1);

    private readonly Dictionary<(string, string, int, bool), (Task<byte[]?> Json, long At)> _pages = [];

    public async Task<IResult> Serve(string gathering, string deck, int page, bool large)
    {
        var key = (gathering, deck, page, large);
        (Task<byte[]?> Json, long At) held;
        lock (_pages)
        {
            if (!_pages.TryGetValue(key, out held) || !IsUsable(held.Json) || clock.GetElapsedTime(held.At) > Kept)
            {
                if (_pages.Count >= MaxPages)
                {
                    _pages.Remove(_pages.MinBy(static it => it.Value.At).Key);
                }

                _pages[key] = held = (Task.Run(() => Read(gathering, deck, page, large)), clock.GetTimestamp());
            }
        }

        return await held.Json is { } json
            ? Results.Bytes(json, "application/json; charset=utf-8")
            : Answers.Refused(CommonRefusals.NotFound);
    }

    public async Task<SlideView> ViewOf(string deckName, Slide slide, bool large) =>
        new(deckName, slide.Text, await Picture(large ? slide.Large : slide.Small));

    private static bool IsUsable(Task<byte[]?> json) =>
        !json.IsCompleted || json is { IsCompletedSuccessfully: true, Result: not null };

    private async Task<byte[]?> Read(string gathering, string id, int page, bool large) =>
        await decks.Find(gathering, id) is { } deck && await decks.Page(id, page) is { } slide
            ? JsonSerializer.SerializeToUtf8Bytes(await ViewOf(deck.Name, slide, large), ApiJson.Options)
            : null;

    private async Task<byte[]?> Picture(string? id)
    {
        if (id is null || await media.FindAsync(id) is not { } row)
        {
            return null;
        }

        await using var stored = await media.OpenAsync(row);
        if (stored is null)
        {
            return null;
        }

        var bytes = new byte[stored.Length];
        await stored.ReadExactlyAsync(bytes);
        return bytes;
    }
}
