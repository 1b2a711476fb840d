using System.Globalization;

namespace Grains.Gatherings;

/// <summary>
/// A run of recorded frames of a shared screen (a <see cref="ScreenTake"/>), without the frames. All times in this file
/// are Unix milliseconds. <c>HasKey</c> says that the run begins with a key frame.
/// </summary>
public sealed record StoredScreenTake(string Media, string Member, long From, long To, bool HasKey)
{
    public bool Touches(long from, long to) => From < to && To >= from;
}

/// <summary>
/// Stores and reads the recorded screens of gatherings. Each <see cref="ScreenTake"/> is stored as a media file owned
/// by its presenter, named <c>from/to/key</c>, so backups, legal holds and expiry treat it like the recorded sound.
/// </summary>
public sealed class ScreenRecordings(HubDatabase database, MediaStore media) : IFeature
{
    public Task Save(string gathering, ScreenTake take) => Save(gathering, MediaPurpose.Screen, take);

    /// <summary>
    /// Adds writes that swap takes after a part of the recording was cut out. The commit fails if somebody has removed
    /// an old take meanwhile. Until the commit, the new takes are staged as uploads without a gathering.
    /// </summary>
    public async Task Replace(string gathering, StoredScreenTake[] old, ScreenTake[] takes, Changes changes)
    {
        Array.ForEach(old, take => changes.Must(MediaStore.Remove($"id = {take.Media}")));
        foreach (var take in takes)
        {
            var saved = await Save(null, MediaPurpose.Input, take);
            changes.Must(MediaStore.Assign(saved.Id, gathering, MediaPurpose.Screen));
        }
    }

    /// <summary>Each frame of the takes, with its header.</summary>
    public async Task<byte[][]> Frames(StoredScreenTake[] takes)
    {
        using var all = new MemoryStream();
        await Copy(takes, all, CancellationToken.None);
        var (bytes, frames) = (all.ToArray(), new List<byte[]>());
        for (var at = 0; at < bytes.Length; at += frames[^1].Length)
        {
            frames.Add(bytes[at..(at + FrameHeader.Bytes + FrameHeader.From(bytes.AsSpan(at)).Length)]);
        }

        return [.. frames];
    }

    /// <summary>Writes the frames that show the screen from one moment until another.</summary>
    /// <param name="after">The time of the last frame that the reader has; it then needs no earlier one.</param>
    public async Task Write(
        string gathering,
        long from,
        long until,
        long after,
        Stream output,
        CancellationToken cancellation
    )
    {
        var takes = await GetAll(gathering);
        var lastWithKeyFrame = Math.Max(0, Array.FindLastIndex(takes, it => it.HasKey && it.From <= from));
        await Copy(takes.Skip(lastWithKeyFrame).Where(it => it.To > after && it.From <= until), output, cancellation);
    }

    /// <summary>In order of time.</summary>
    public async Task<StoredScreenTake[]> GetAll(string gathering) =>
        [
            .. (
                await database.Query<(string Id, string Owner, string Name)>(
                    $"select id, owner, name from media where gathering = {gathering} and purpose = {MediaPurpose.Screen}"
                )
            )
                .Select(static row =>
                {
                    var parts = Array.ConvertAll(row.Name.Split('/'), static it =>
                        long.Parse(it, CultureInfo.InvariantCulture)
                    );
                    return new StoredScreenTake(row.Id, row.Owner, parts[0], parts[1], parts[2] == 1);
                })
                .OrderBy(static it => it.From),
        ];

    private Task<MediaRow> Save(string? gathering, MediaPurpose purpose, ScreenTake take) =>
        media.SaveAsync(
            new NewMedia(take.Member, gathering, purpose, null, "application/octet-stream", 0, 0)
            {
                Name = string.Create(CultureInfo.InvariantCulture, $"{take.From}/{take.To}/{(take.HasKey ? 1 : 0)}"),
            },
            new MemoryStream(take.Frames, writable: false)
        );

    private async Task Copy(IEnumerable<StoredScreenTake> takes, Stream output, CancellationToken cancellation)
    {
        foreach (var take in takes)
        {
            await using var frames = await media.FindAsync(take.Media, cancellation) is { } row
                ? await media.OpenAsync(row, cancellation)
                : null;
            await (frames ?? Stream.Null).CopyToAsync(output, cancellation);
        }
    }
}
