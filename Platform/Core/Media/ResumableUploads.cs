namespace Platform.Core;

/// <summary>
/// A large file that arrives in parts, so that a lost connection costs one part at most. Parts are stored like any other
/// upload: every web node finds them, they survive a restart, and <see cref="CleanUp"/> removes abandoned ones once they are a day old.
/// </summary>
public sealed class ResumableUploads(HubDatabase database, MediaStore media, TimeProvider clock) : IFeature
{
    public const int MaxPart = 1024 * 1024;
    public const long MaxFile = 200L * 1024 * 1024;
    private const long MaxDay = 3 * MaxFile;

    /// <summary>A smaller part counts as this much towards the day's limit, which bounds the number of rows.</summary>
    private const long PartWeight = 128 * 1024;

    /// <summary>How many bytes have arrived, and so where the next part starts.</summary>
    public async Task<long> Received(string member, string upload, CancellationToken cancellation) =>
        (await Parts(member, upload, cancellation)).Sum(static part => part.Bytes);

    /// <summary>
    /// Stores the next part. One that starts anywhere else, such as one that is sent twice, changes nothing.
    /// </summary>
    public async Task<(Refusal? Refusal, long Received)> Append(
        string member,
        string upload,
        long offset,
        Stream part,
        CancellationToken cancellation
    )
    {
        var received = await Received(member, upload, cancellation);
        var refusal =
            offset < 0 || part.Length == 0 ? CommonRefusals.Invalid
            : offset > MaxFile - part.Length ? MediaRefusals.LessonSize
            : await UsedToday(member, cancellation) + part.Length > MaxDay ? MediaRefusals.Day
            : null;
        if (refusal is not null || offset != received)
        {
            return (refusal, received);
        }

        await media.SaveAsync(
            new NewMedia(member, null, MediaPurpose.Part, null, "application/octet-stream", 0, 0)
            {
                Name = $"{upload}/{offset}",
            },
            part,
            cancellation
        );
        return (null, received + part.Length);
    }

    /// <summary>Writes the parts to <paramref name="target"/> in order. The caller checks the length.</summary>
    public async Task Assemble(string member, string upload, Stream target, CancellationToken cancellation)
    {
        foreach (var (id, _) in await Parts(member, upload, cancellation))
        {
            await using var bytes = await media.FindAsync(id, cancellation) is { } row
                ? await media.OpenAsync(row, cancellation)
                : null;
            await (bytes ?? Stream.Null).CopyToAsync(target, cancellation);
        }
    }

    /// <summary>For the change set that stores the whole file.</summary>
    public static Sql Remove(string member, string upload) => $"delete from media where {PartOf(member, upload)}";

    // '0' follows '/', so the range holds every name that starts with the upload and a slash.
    private static Sql PartOf(string member, string upload) =>
        $"owner = {member} and purpose = {MediaPurpose.Part} and name > {upload + "/"} and name < {upload + "0"}";

    /// <summary>The parts from the start up to the first gap.</summary>
    private async Task<List<(string Id, long Bytes)>> Parts(
        string member,
        string upload,
        CancellationToken cancellation
    )
    {
        var stored = (
            await database.Query<(string Name, string Id, long Bytes)>(
                $"select name, id, bytes from media where {PartOf(member, upload)} order by created_at, id",
                cancellation
            )
        )
            .DistinctBy(static row => row.Name)
            .ToDictionary(static row => row.Name);
        var parts = new List<(string, long)>();
        for (var offset = 0L; stored.TryGetValue($"{upload}/{offset}", out var next); offset += next.Bytes)
        {
            parts.Add((next.Id, next.Bytes));
        }

        return parts;
    }

    private Task<long> UsedToday(string member, CancellationToken cancellation) =>
        database.First<long>(
            $"""
            select cast(coalesce(sum(case when bytes > {PartWeight} then bytes else {PartWeight} end), 0) as bigint)
                from media
            where owner = {member} and created_at >= {clock.GetUtcNow().AddDays(-1)}
                and purpose in ({MediaPurpose.Part}, {MediaPurpose.Lesson})
            """,
            cancellation
        );
}
