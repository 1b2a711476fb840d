using System.Globalization;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Silo.Import;

/// <summary>Deletes the files that <c>hub import</c> has left in the data folder, once their codes have ended.</summary>
internal static class ExpiredCodeFiles
{
    public static async Task DeleteAsync(HubDatabase database, TimeProvider clock, CancellationToken cancellation)
    {
        var files = Directory.Exists(database.Folder)
            ? Directory.GetFiles(database.Folder, $"{InitialCodes.Prefix}*.csv")
            : [];
        var cutoff = clock.Now() - AccountLimits.FirstCodeLife;
        // Codes from before this migration had no end, and count their days from it.
        Sql endsSince = $"select applied_at from schema_version where name like '%code_ends'";
        if (files is [] || await database.First<DateTimeOffset>(endsSince, cancellation) > cutoff)
        {
            return;
        }

        foreach (var file in files.Where(file => WrittenAt(file, clock.LocalTimeZone) <= cutoff))
        {
            File.Delete(file);
        }
    }

    // The name tells the time, because copying a folder changes the dates of its files.
    private static DateTimeOffset? WrittenAt(string file, TimeZoneInfo zone)
    {
        var time = string.Concat(
            Path.GetFileName(file).Skip(InitialCodes.Prefix.Length).Take(InitialCodes.TimeFormat.Length)
        );
        return DateTime.TryParseExact(
            time,
            InitialCodes.TimeFormat,
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var local
        )
            ? new DateTimeOffset(local, zone.GetUtcOffset(local))
            : null;
    }
}
