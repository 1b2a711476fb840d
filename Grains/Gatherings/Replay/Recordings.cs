using System.Globalization;

namespace Grains.Gatherings;

/// <summary>
/// Stores and reads the recorded sound of gatherings. Each <see cref="Take"/> (a stretch of one speaker's sound) is
/// stored as a media file owned by that speaker, named <c>start/length</c> (in packets of 20 ms, the start since 1970)
/// and, unless it is a voice, <c>/source</c>. So backups, legal holds and expiry treat it like the gathering's other
/// media.
/// </summary>
public sealed class Recordings(HubDatabase database, MediaStore media, CommandRunner commands) : IFeature
{
    public Task Save(string gathering, Take take) => Save(gathering, MediaPurpose.Sound, take);

    /// <summary>
    /// Adds writes that swap takes after a part of the recording was cut out. Each must change a row, so the commit
    /// fails if an old take is gone. Until the commit, the new takes are staged as uploads without a gathering.
    /// </summary>
    public async Task Replace(string gathering, StoredTake[] old, IEnumerable<Take> takes, Changes changes)
    {
        Array.ForEach(old, take => changes.Must(MediaStore.Remove($"id = {take.Media}")));
        foreach (var take in takes)
        {
            var saved = await Save(null, MediaPurpose.Input, take);
            changes.Must(MediaStore.Assign(saved.Id, gathering, MediaPurpose.Sound));
        }
    }

    private Task<MediaRow> Save(string? gathering, MediaPurpose purpose, Take take) =>
        media.SaveAsync(
            new NewMedia(
                take.Member,
                gathering,
                purpose,
                Original: null,
                "application/octet-stream",
                Width: 0,
                Height: 0
            )
            {
                Name =
                    string.Create(CultureInfo.InvariantCulture, $"{take.Start}/{take.Length}")
                    + (take.Source == TakeSource.Voice ? "" : $"/{take.Source:D}"),
            },
            new MemoryStream(take.Packets, writable: false)
        );

    public async Task<bool> Any(string gathering) =>
        await database.First<string>($"select id from media where {SoundOf(gathering)} limit 1") is not null;

    /// <summary>Those of the gatherings that have a recording.</summary>
    public Task<IReadOnlyList<string>> WhichAreRecorded(string[] gatherings) =>
        database.Query<string>(
            $"select distinct gathering from media where gathering in {gatherings} and purpose = {MediaPurpose.Sound}"
        );

    public async Task<StoredTake[]> GetAll(string gathering) =>
        [
            .. (
                await database.Query<(string Id, string Owner, string Name)>(
                    $"select id, owner, name from media where {SoundOf(gathering)}"
                )
            ).Select(static row =>
            {
                var parts = Array.ConvertAll(row.Name.Split('/'), static it =>
                    long.Parse(it, CultureInfo.InvariantCulture)
                );
                return new StoredTake(
                    row.Id,
                    row.Owner,
                    parts[0],
                    (int)parts[1],
                    (TakeSource)parts.ElementAtOrDefault(2)
                );
            }),
        ];

    /// <summary>The names of those who were recorded, guests among them.</summary>
    public async Task<Dictionary<string, string>> Speakers(string gathering) =>
        (
            await database.Query<(string Member, string Name)>(
                $"""
                select s.owner, coalesce(r.name, m.name, '') from (select distinct owner from media where {SoundOf(
                    gathering
                )}) s
                left join roster_line r on r.gathering = {gathering} and r.member = s.owner
                left join member m on m.id = s.owner
                """
            )
        ).ToDictionary(static row => row.Member, static row => row.Name);

    /// <summary>The take's sound packets; empty if it has been withdrawn meanwhile.</summary>
    public async Task<byte[]> Packets(StoredTake take, CancellationToken cancellation)
    {
        await using var stored = await media.FindAsync(take.Media, cancellation) is { } row
            ? await media.OpenAsync(row, cancellation)
            : null;
        var packets = new byte[stored?.Length ?? 0];
        await (stored ?? Stream.Null).ReadExactlyAsync(packets, cancellation);
        return packets;
    }

    /// <summary>Deletes all that the speaker said and shared.</summary>
    public Task<Refusal?> Withdraw(string gathering, string speaker) =>
        commands.Run(
            new Changes()
                .May(MediaStore.Remove($"{AllOf(gathering)} and owner = {speaker}"))
                .Audit(RecordingActions.Withdraw, gathering),
            speaker
        );

    /// <summary>
    /// Deletes the whole recording, including the screens that <see cref="ScreenRecordings"/> stores.
    /// </summary>
    public async Task<Refusal?> Delete(string gathering, string actorId) =>
        await Any(gathering)
            ? await commands.Run(
                new Changes().May(MediaStore.Remove(AllOf(gathering))).Audit(RecordingActions.Delete, gathering),
                actorId
            )
            : null;

    private static Sql AllOf(string gathering) =>
        $"gathering = {gathering} and purpose in ({MediaPurpose.Sound}, {MediaPurpose.Screen})";

    private static Sql SoundOf(string gathering) => $"gathering = {gathering} and purpose = {MediaPurpose.Sound}";
}
