using System.Globalization;
using System.Security.Cryptography;
using Grains.Gatherings;
using Microsoft.Extensions.Hosting;

namespace Modules.Meetings;

/// <summary>
/// Makes films of files. The request only brings the file; it is converted afterwards, and the film's row tells how far that
/// is. Asked again with the same id, it answers the same film.
/// </summary>
internal sealed class FilmMaker(
    Films films,
    CommandStore commands,
    FilmAccess access,
    StageAccess stage,
    FilmConverter converter,
    MediaStore media,
    UploadAllowance allowance,
    Spool spool,
    IHostApplicationLifetime lifetime,
    TimeProvider clock,
    UnfinishedWork work
) : IWebFeature, IJob
{
    private const string Prefix = "f-";
    private const int IdLength = 24;
    private const string Unnamed = "影音";
    private static readonly TimeSpan ReportEvery = TimeSpan.FromSeconds(1);

    public JobInfo Info { get; } =
        new("films", "重新转换中断的影音", "Restart interrupted conversions of films")
        {
            Every = UnfinishedWork.HeartbeatInterval,
            IsHeavy = true,
        };

    public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) =>
        work.Resume(Info, Restart, GiveUp);

    public async Task<Refusal?> Validate(StageCaller caller, string? id) =>
        await stage.ValidatePresent(caller)
        ?? (
            id is { Length: IdLength } && id.StartsWith(Prefix, StringComparison.Ordinal) && Shape.Id(id)
                ? null
                : CommonRefusals.Invalid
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
            if (await commands.FindAndCompare(caller.Id, CommandWrite.CreationId(id)) is null)
            {
                SentContent.Note(Repeat.Unknown);
            }
        }
        else if (await Take(caller, id, name, file, cancellation) is { } refusal)
        {
            return (refusal, null);
        }

        return await access.Find(caller, id) is { } film
            ? (null, access.ViewOf(caller, film))
            : (CommonRefusals.Conflict, null);
    }

    private async Task<Refusal?> Take(
        StageCaller caller,
        string id,
        string name,
        Stream file,
        CancellationToken cancellation
    )
    {
        using var turn = await allowance.ReserveAsync(caller.Actor.Member, 0, ownLimit: false, cancellation);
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
                await Record(id, folder);
                work.Start(id, () => Make(id, folder));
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
        await using var copy = HeavyFile.Open(Path.Combine(folder.FullName, FilmConverter.Input), PrivateFiles.New());
        if (!await Spool.CopyAsync(file, copy, FilmLimits.MaxFileBytes, cancellation))
        {
            return FilmRefusals.Size;
        }

        await SentContent.IncludeAsync(copy, cancellation);
        return copy.Length == 0 ? FilmRefusals.Empty : converter.Validate(copy);
    }

    private async Task Record(string id, DirectoryInfo folder)
    {
        try
        {
            await using var input = File.Open(Path.Combine(folder.FullName, FilmConverter.Input), FileMode.Open);
            await work.Record(Info, id, input);
        }
        catch
        {
            await GiveUp(id);
            throw;
        }
    }

    private Task Restart(string id, Stream? input) =>
        input is null ? GiveUp(id) : Make(id, spool.CreateFolder(), input);

    private Task GiveUp(string id) => films.Fail(id, FilmRefusals.Interrupted);

    /// <param name="input">Null if the file is in the folder already.</param>
    private async Task Make(string id, DirectoryInfo folder, Stream? input = null)
    {
        try
        {
            if (await films.Unfinished(id) is not { } film || !await films.Advance(id, 0))
            {
                return;
            }

            var stored = new NewMedia(film.Owner, film.Gathering, MediaPurpose.Film, null, "", 0, 0);
            var refusal = (input is null ? null : await Spooled(input, folder, lifetime.ApplicationStopping))
                ?? await ConvertWithProgress(id, stored, folder);
            if (refusal is not null)
            {
                // A shutdown is no fault of the file.
                lifetime.ApplicationStopping.ThrowIfCancellationRequested();
                await films.Fail(id, refusal);
            }
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private async Task<Refusal?> ConvertWithProgress(string id, NewMedia stored, DirectoryInfo folder)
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

            return await making;
        }
        finally
        {
            await unwanted.CancelAsync();
            await ((Task)making).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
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
            var (refusal, file, sound, small) = await conversion.RunAsync(cancellation);
            if (refusal is not null || await Save(file, stored, cancellation) is not var (saved, recording))
            {
                return refusal ?? FilmRefusals.Format;
            }

            await films.Finish(
                id,
                saved,
                (await Save(sound, stored, cancellation))?.Media,
                recording,
                (await Save(small, stored, cancellation))?.Media
            );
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

        await using var file = HeavyFile.Open(path, new FileStreamOptions { Access = FileAccess.ReadWrite });
        if (Recording.Probe(file) is not { } recording)
        {
            return null;
        }

        var described = stored with
        {
            ContentType = recording.ContentType,
            Seconds = recording.Seconds,
            Max = FilmLimits.MaxFileBytes,
        };
        return ((await media.SaveAsync(described, file, cancellation)).Id, recording);
    }

    private static string Shortened(string name) =>
        new StringInfo(name) is { LengthInTextElements: > 0 and var length } text
            ? text.SubstringByTextElements(0, Math.Min(length, UploadLimits.FileNameLength))
            : Unnamed;
}
