using System.Collections.Concurrent;
using System.Globalization;
using System.Security.Cryptography;
using Grains.Gatherings;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Storage;
using Web.Core;

namespace Web.Gatherings;

/// <summary>
/// Makes films of files. The request only brings the file; it is converted afterwards, and the film's row tells how far that
/// is. Asked again with the same id, it answers the same film.
/// </summary>
public sealed class FilmMaker(
    Films films,
    CommandStore commands,
    FilmDoor door,
    StageDoor stage,
    FilmConverter converter,
    MediaStore media,
    UploadAllowance allowance,
    Spool spool,
    IHostApplicationLifetime lifetime,
    TimeProvider clock,
    ILogger<FilmMaker> log
) : IFeature
{
    private const string Prefix = "f-";
    private const int IdLength = 24;
    private const string Unnamed = "影音";
    private static readonly TimeSpan ReportEvery = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<string, Lazy<Task>> _running = new(StringComparer.Ordinal);

    public async Task<Refusal?> Ask(StageCaller caller, string? id) =>
        await stage.AskPresent(caller)
        ?? (
            id is { Length: IdLength } && id.StartsWith(Prefix, StringComparison.Ordinal) && Shape.Id(id)
                ? null
                : Rulebook.Invalid
        );

    public async Task<(Refusal?, FilmView?)> Begin(
        StageCaller caller,
        string id,
        string name,
        Stream file,
        CancellationToken cancellation
    )
    {
        if (await films.Find(caller.Id, id) is { } known && known.Failure(clock.Now()) is null)
        {
            SentContent.Include(await SHA256.HashDataAsync(file, cancellation));
            if (await commands.Recall(caller.Id, CommandFact.Making(id)) is null)
            {
                SentContent.Note(Repeat.Unknown);
            }
        }
        else if (await Take(caller, id, name, file, cancellation) is { } refusal)
        {
            return (refusal, null);
        }

        return await door.Find(caller, id) is { } film ? (null, door.ViewOf(caller, film)) : (Rulebook.Conflict, null);
    }

    /// <summary>Ends once this process has no more work on the film.</summary>
    public Task Finished(string id) => _running.TryGetValue(id, out var run) ? run.Value : Task.CompletedTask;

    private async Task<Refusal?> Take(
        StageCaller caller,
        string id,
        string name,
        Stream file,
        CancellationToken cancellation
    )
    {
        using var turn = await allowance.AskAsync(caller.Actor.Member, 0, ownLimit: false, cancellation);
        if (turn.Refusal is { } full)
        {
            return full;
        }

        var folder = spool.CreateFolder();
        var isHandedOver = false;
        try
        {
            var refusal = await Spooled(file, folder, cancellation)
                ?? await films.Begin(id, caller.Id, caller.Actor.Member, Shortened(name));
            if (refusal is null)
            {
                var stored = new NewMedia(caller.Actor.Member, caller.Id, MediaPurpose.Film, null, "", 0, 0);
                _ = (
                    _running[id] = new Lazy<Task>(() =>
                        Task.Run(() => Make(id, stored, folder), CancellationToken.None)
                    )
                ).Value;
                isHandedOver = true;
            }

            return refusal;
        }
        finally
        {
            if (!isHandedOver)
            {
                folder.Delete(recursive: true);
            }
        }
    }

    private async Task<Refusal?> Spooled(Stream file, DirectoryInfo folder, CancellationToken cancellation)
    {
        await using var copy = new FileStream(Path.Combine(folder.FullName, FilmConverter.Input), PrivateFiles.New());
        if (!await Spool.CopyAsync(file, copy, FilmLimits.MaxFileBytes, cancellation))
        {
            return FilmRefusals.Size;
        }

        await SentContent.IncludeAsync(copy, cancellation);
        return copy.Length == 0 ? FilmRefusals.Empty : converter.Ask(copy);
    }

    private async Task Make(string id, NewMedia stored, DirectoryInfo folder)
    {
        using var unwanted = CancellationTokenSource.CreateLinkedTokenSource(lifetime.ApplicationStopping);
        var conversion = converter.Begin(folder);
        var making = ConvertAndSave(id, stored, conversion, unwanted.Token);
        try
        {
            while (await Task.WhenAny(making, Task.Delay(ReportEvery, clock)) != making)
            {
                if (!await films.Advance(id, conversion.Percent))
                {
                    await unwanted.CancelAsync();
                }
            }

            if (await making is { } refusal)
            {
                await films.Fail(id, refusal);
            }
        }
        catch (Exception fault)
        {
            // Its row shows it as interrupted once nothing has been heard of it for a while.
            log.Fault(fault, "Making a film", LogLevel.Warning);
            await unwanted.CancelAsync();
            await ((Task)making).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        finally
        {
            folder.Delete(recursive: true);
            _running.TryRemove(id, out _);
        }
    }

    private async Task<Refusal?> ConvertAndSave(
        string id,
        NewMedia stored,
        FilmConversion conversion,
        CancellationToken cancellation
    )
    {
        try
        {
            var (refusal, file, sound) = await conversion.RunAsync(cancellation);
            if (refusal is not null || await Save(file, stored, cancellation) is not var (saved, recording))
            {
                return refusal ?? FilmRefusals.Format;
            }

            await films.Finish(id, saved, (await Save(sound, stored, cancellation))?.Media, recording);
            return null;
        }
        catch (OperationCanceledException)
        {
            return cancellation.IsCancellationRequested ? FilmRefusals.Interrupted : FilmRefusals.TooHeavy;
        }
        catch (MediaTooLargeException)
        {
            return FilmRefusals.Size;
        }
    }

    /// <summary>Null unless the result is really something that phones play.</summary>
    private async Task<(string Media, Recording Recording)?> Save(
        string? path,
        NewMedia stored,
        CancellationToken cancellation
    )
    {
        if (path is null)
        {
            return null;
        }

        await using var file = new FileStream(path, FileMode.Open, FileAccess.ReadWrite);
        if (Recording.Probe(file) is not { } recording)
        {
            return null;
        }

        var described = stored with
        {
            ContentType = recording.ContentType,
            Seconds = recording.Seconds,
            Most = FilmLimits.MaxFileBytes,
        };
        return ((await media.SaveAsync(described, file, cancellation)).Id, recording);
    }

    private static string Shortened(string name) =>
        new StringInfo(name) is { LengthInTextElements: > 0 and var length } text
            ? text.SubstringByTextElements(0, Math.Min(length, UploadLimits.FileNameLength))
            : Unnamed;
}
