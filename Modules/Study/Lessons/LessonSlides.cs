using System.Text.Json;
using Grains.Gatherings;

namespace Modules.Study;

/// <summary>What a lesson shows from a position of its sound on. The names are stored.</summary>
/// <param name="Position">In milliseconds.</param>
/// <param name="Page">Of the lesson's own pages, from 1. Absent while nothing is shown.</param>
/// <param name="Scroll">As on stage.</param>
public sealed record LessonCue(int Position, int? Page, int? Scroll, StagePointer? Pointer);

/// <param name="Name">Of the deck that it came from.</param>
[method: ExplicitConstructor]
internal sealed record LessonSlide(string Name, string Text, string? Small, string? Large);

/// <summary>The slides of a lesson that was made of a replay. They are copies, so they outlast the meeting's media.</summary>
internal sealed class LessonSlides(HubDatabase database, LogQueries log, Decks decks, MediaStore media) : IFeature
{
    private const int Packet = SoundPackets.PacketMilliseconds;

    public Task<LessonSlide?> Page(string lesson, int page) =>
        database.First<LessonSlide>(
            $"select name, text, small, large from lesson_page where lesson = {lesson} and page = {page}"
        );

    /// <summary>Null if the lesson has no slides.</summary>
    public async Task<LessonCue[]?> Cues(string lesson) =>
        await database.First<string>($"select cues from lesson where id = {lesson}") is { } json
            ? JsonSerializer.Deserialize<LessonCue[]>(json, JsonSerializerOptions.Web)
            : null;

    /// <summary>Copies the pages that were on stage during the sound, and answers what adds them to the lesson.</summary>
    public async Task<Changes> Keep(string lesson, string speaker, string gathering, ReplayTimeline sound)
    {
        var entries = await log.Entries($"gathering = {gathering} and kind = {EntryKind.Proceedings}", default);
        var stage = entries
            .OrderBy(static it => it.Seq)
            .Select(static it => (it.At.ToUnixTimeMilliseconds(), it.Proceedings?.Stage));
        var shown = During(sound, [.. stage]);
        var (changes, numbers) = (new Changes(), new Dictionary<(string Deck, int Page), int>());
        foreach (
            var (id, page) in shown
                .Select(static it => it.Page)
                .OfType<StagePage>()
                .Select(static it => (it.Deck, it.Page))
                .Distinct()
        )
        {
            if (await decks.Find(gathering, id) is not { } deck || await decks.Page(id, page) is not { } slide)
            {
                continue;
            }

            var (small, large) = (await Copy(slide.Small, speaker), await Copy(slide.Large, speaker));
            if (small is not null || slide.Text.Length > 0)
            {
                numbers.Add((id, page), numbers.Count + 1);
                changes.Must(
                    $"""
                    insert into lesson_page (lesson, page, name, text, small, large)
                    values ({lesson}, {numbers.Count}, {deck.Name}, {slide.Text}, {small}, {large})
                    """
                );
            }
        }

        var cues = shown.Select(it =>
            it.Page is { } page && numbers.TryGetValue((page.Deck, page.Page), out var number)
                ? new LessonCue(it.Position, number, page.Scroll, page.Pointer)
                : new LessonCue(it.Position, null, null, null)
        );
        var json = JsonSerializer.Serialize(cues, JsonSerializerOptions.Web);
        return numbers.Count == 0 ? changes : changes.Must($"update lesson set cues = {json} where id = {lesson}");
    }

    /// <summary>The changes of the stage, by position in the lesson. Pages that came and went in a part that is left out do not appear.</summary>
    /// <param name="stage">What was on stage from which moment of the meeting, in Unix milliseconds.</param>
    internal static List<(int Position, StagePage? Page)> During(
        ReplayTimeline sound,
        (long At, StagePage? Page)[] stage
    )
    {
        var shown = new List<(int Position, StagePage? Page)>();
        foreach (var (take, position) in sound.Turns())
        {
            var (from, until) = (take.Start * Packet, (take.Start + take.Length) * Packet);
            var atStart = (At: from, stage.LastOrDefault(it => it.At <= from).Page);
            foreach (var (at, page) in stage.Where(it => it.At > from && it.At < until).Prepend(atStart))
            {
                var inLesson = (position * Packet) + (int)(at - from);
                if (inLesson < LessonRules.MaxSeconds * 1_000 && page != shown.LastOrDefault().Page)
                {
                    shown.Add((inLesson, page));
                }
            }
        }

        return shown;
    }

    // If the lesson is not committed after all, the daily clean-up removes the copy.
    private async Task<string?> Copy(string? picture, string owner)
    {
        if (picture is null || await media.FindAsync(picture) is not { } row)
        {
            return null;
        }

        await using var stored = await media.OpenAsync(row);
        if (stored is null)
        {
            return null;
        }

        using var bytes = new MemoryStream();
        await stored.CopyToAsync(bytes);
        return (
            await media.SaveAsync(new NewMedia(owner, null, MediaPurpose.Lesson, null, row.ContentType, 0, 0), bytes)
        ).Id;
    }
}
