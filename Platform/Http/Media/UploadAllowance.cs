using Microsoft.Extensions.Options;

namespace Platform.Http;

/// <summary>How much room uploads may take; from the configuration's section <c>Uploads</c>.</summary>
[Section("Uploads", Applies.AtOnce)]
public sealed class UploadOptions
{
    /// <summary>
    /// Megabytes that a member may upload within 24 hours: two videos of the largest size and some 300 pictures. 0
    /// lifts it.
    /// </summary>
    public int DayMegabytes { get; set; } = 500;

    /// <summary>
    /// Megabytes that stay free on the data folder's disk for messages and whatever else has to be stored.
    /// </summary>
    public int FreeMegabytes { get; set; } = 1024;

    /// <summary>Seconds that converting a video may take, up to an hour. 0: neither videos nor pictures are converted.</summary>
    public int ConvertSeconds { get; set; } = 600;

    /// <summary>The full path of <c>soffice</c>, or <c>off</c>. Empty: it is looked for.</summary>
    [Applies(Applies.OnServer)]
    public string LibreOffice { get; set; } = "";
}

/// <summary>Says before a byte is read whether a member may upload now.</summary>
public sealed class UploadAllowance(MediaStore media, Spool spool, IOptions<UploadOptions> options, TimeProvider clock)
    : IWebFeature,
        IDiskReserve
{
    /// <summary>
    /// Uploads of one member at once; what is under way counts towards the day's limit as if it were in.
    /// </summary>
    private const int MaxAtOnce = 4;
    private const long Megabyte = 1024 * 1024;
    private static readonly TimeSpan Day = TimeSpan.FromHours(24);

    private readonly Dictionary<string, (int Count, long Bytes)> _running = new(StringComparer.Ordinal);

    public bool IsReached => spool.Free() < options.Value.FreeMegabytes * Megabyte;

    /// <param name="ownLimit">It is for a chat or a lesson, which have limits of their own.</param>
    /// <summary>
    /// To be disposed of when the upload of <paramref name="bytes"/> is over, also where it is refused.
    /// </summary>
    public async Task<Turn> ReserveAsync(string member, long bytes, bool ownLimit, CancellationToken cancellation)
    {
        if (IsReached)
        {
            return new Turn(MediaRefusals.Disk, null);
        }

        if (Begin(member, bytes) is not { } running)
        {
            return new Turn(CommonRefusals.TooMany, null);
        }

        try
        {
            var max = options.Value.DayMegabytes * Megabyte;
            var full =
                max > 0
                && !ownLimit
                && await media.SavedAsync(member, clock.GetUtcNow() - Day, cancellation) + running > max;
            return new Turn(full ? MediaRefusals.Day : null, () => End(member, bytes));
        }
        catch
        {
            End(member, bytes);
            throw;
        }
    }

    /// <summary>Bytes under way with these; null: no more at once.</summary>
    private long? Begin(string member, long bytes)
    {
        lock (_running)
        {
            var (count, running) = _running.GetValueOrDefault(member);
            if (count >= MaxAtOnce)
            {
                return null;
            }

            _running[member] = (count + 1, running + bytes);
            return running + bytes;
        }
    }

    private void End(string member, long bytes)
    {
        lock (_running)
        {
            var (count, running) = _running[member];
            _running[member] = (count - 1, running - bytes);
            if (count == 1)
            {
                _running.Remove(member);
            }
        }
    }

    /// <summary>A refusal, or leave to upload until it is disposed of.</summary>
    public sealed record Turn(Refusal? Refusal, Action? Over) : IDisposable
    {
        public void Dispose() => Over?.Invoke();
    }
}
