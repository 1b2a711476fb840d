using System.Globalization;

namespace Modules.Meetings;

/// <summary>Why pages of a photo or scan were not drawn. The names are stored; never rename one.</summary>
public enum PrintFault
{
    Unreadable,
    Locked,
    TooLong,

    /// <summary>Drawing broke off, or ran out of time or memory. It is tried again.</summary>
    Unfinished,

    /// <summary>The original's bytes are gone.</summary>
    Missing,
}

/// <summary>A photo or scan as it is printed.</summary>
/// <param name="Pictures">Its first pages, or all of them.</param>
/// <param name="Pages">How many the original has; 0 if that is unknown.</param>
public sealed record RecordPrint(MediaRow[] Pictures, int Pages, PrintFault? Fault);

/// <summary>Stores the pages that are drawn from records' photos and scans, and knows which files still wait.</summary>
public sealed class RecordPrints(HubDatabase database, TimeProvider clock) : IFeature
{
    public static readonly TimeSpan RetryAfter = TimeSpan.FromMinutes(10);

    private const int MaxAttempts = 3;
    private const int Batch = 100;

    public Task<IReadOnlyList<string>> Due(DateTimeOffset now, CancellationToken cancellation) =>
        database.Query<string>(
            $"select media from minutes_photo where draw_at <= {now} order by draw_at, media limit {Batch}",
            cancellation
        );

    /// <summary>Counts an attempt before it begins, so that no file is tried for ever. False if it is no longer due.</summary>
    public async Task<bool> Claim(string original)
    {
        var now = clock.Now();
        return await database.Execute(
                $"""
                update minutes_photo set attempts = attempts + 1,
                    draw_at = case when attempts + 1 < {MaxAttempts} then {now + RetryAfter} end
                where media = {original} and draw_at <= {now}
                """
            ) > 0;
    }

    /// <summary>Null until it has been drawn.</summary>
    public async Task<RecordPrint?> Find(string original, CancellationToken cancellation)
    {
        var (pages, fault) = await database.First<(long?, string?)>(
            $"select pages, fault from minutes_photo where media = {original}",
            cancellation
        );
        if (pages is null)
        {
            return null;
        }

        var pictures = await database.Query<MediaRow>($"select * from media where print_of = {original}", cancellation);
        return new RecordPrint(
            [.. pictures.OrderBy(static it => int.Parse(it.Name!, CultureInfo.InvariantCulture))],
            (int)pages,
            fault is null ? null : Enum.Parse<PrintFault>(fault)
        );
    }

    /// <summary>Replaces an earlier result. If the original has been removed meanwhile, the pictures go too.</summary>
    public Task Store(string original, RecordPrint print) =>
        database.WriteAsync(
            async (_, transaction) =>
            {
                Sql next = print.Fault == PrintFault.Unfinished ? (Sql)$"draw_at" : (Sql)$"null";
                var found = await transaction.Execute(
                    $"update minutes_photo set pages = {print.Pages}, fault = {print.Fault}, draw_at = {next} where media = {original}"
                );
                await transaction.Execute(MediaStore.Remove($"print_of = {original}"));
                foreach (var (at, picture) in print.Pictures.Index())
                {
                    await transaction.Execute(
                        found > 0
                            ? MediaStore.AssignPrint(picture.Id, original, at + 1)
                            : MediaStore.Remove($"id = {picture.Id}")
                    );
                }

                return found;
            },
            CancellationToken.None
        );
}
