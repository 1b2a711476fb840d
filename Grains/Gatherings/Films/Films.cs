namespace Grains.Gatherings;

/// <summary>A video or sound file that can be played on stage.</summary>
/// <param name="Media">The media id of the converted file. Null until it has been converted.</param>
/// <param name="Sound">The media id of a video's sound alone.</param>
/// <param name="Small">The media id of a rendition for large rooms and slow links.</param>
/// <param name="Length">In milliseconds.</param>
/// <param name="Progress">Of the conversion, in percent.</param>
/// <param name="Fault">The code of the refusal with which its file was rejected.</param>
/// <param name="Played">Whether it has ever been put on stage.</param>
/// <param name="At">When the upload began, or its conversion last made progress.</param>
[method: ExplicitConstructor]
public sealed record Film(
    string Id,
    string Gathering,
    string Owner,
    string Name,
    string? Media,
    string? Sound,
    string? Small,
    bool Video,
    long Length,
    int Progress,
    bool Played,
    string? Fault,
    DateTimeOffset At
)
{
    /// <summary>
    /// The media id of a rendition. A film without a small one returns its only one. Null for the sound of a video that
    /// has no separate sound file.
    /// </summary>
    public string? FileOf(FilmQuality quality) =>
        quality switch
        {
            FilmQuality.Sound when Video => Sound,
            FilmQuality.Small => Small ?? Media,
            _ => Media,
        };

    /// <summary>Bytes a second at which one of its files plays.</summary>
    public double RateOf(long bytes) => bytes * 1_000.0 / Math.Max(1, Length);

    /// <summary>Why it will never be ready; null if it is, or may yet be.</summary>
    public Refusal? Failure(DateTimeOffset now) =>
        Fault is not null ? FilmRefusals.FromCode(Fault)
        : Media is null && now - At > FilmLimits.Abandoned ? FilmRefusals.Interrupted
        : null;
}

/// <summary>
/// Stores the video and sound files that are uploaded for gatherings, and the progress of their conversion. The files
/// expire with the gathering's other media, and their names with its log.
/// </summary>
public sealed class Films(HubDatabase database, TimeProvider clock) : IFeature, IPersonalData
{
    /// <summary>A member's uploads in the table <c>film</c>, as their page of personal data lists them.</summary>
    public IEnumerable<MyDataPart> Parts =>
        [
            MyDataPart.OpenToUnconfirmed(
                "films",
                "播放的影音",
                ["film"],
                """
                select g.topic, f.name, f.at from film f join gathering g on g.id = f.gathering
                where f.owner = @Member order by f.at
                """
            ),
        ];

    private static Sql Select =>
        $"select id, gathering, owner, name, media, sound, small, video, length, progress, played, fault, at from film";

    public Task<IReadOnlyList<Film>> GetAll(string gathering) =>
        database.Query<Film>($"{Select} where gathering = {gathering} order by at desc, id");

    public Task<Film?> Find(string gathering, string id) =>
        database.First<Film>($"{Select} where id = {id} and gathering = {gathering}");

    public Task<Film?> Unfinished(string id) =>
        database.First<Film>($"{Select} where id = {id} and media is null and fault is null");

    /// <summary>
    /// Creates the row of an upload, replacing a failed attempt at the same one. Returns a refusal if the id is taken
    /// or the gathering has too many films.
    /// </summary>
    public async Task<Refusal?> Begin(string id, string gathering, string owner, string name)
    {
        var now = clock.Now();
        await database.Execute(
            $"""
            delete from film where gathering = {gathering} and owner = {owner} and media is null
                and (id = {id} or name = {name}) and (fault is not null or at < {now - FilmLimits.Abandoned})
            """
        );
        Sql count = $"select count(*) from film where gathering = {gathering}";
        Sql insert = $"""
            insert into film (id, gathering, owner, name, video, length, progress, played, at)
            select {id}, {gathering}, {owner}, {name}, 0, 0, 0, 0, {now} where ({count}) < {FilmLimits.MaxFilms}
            on conflict do nothing
            """;
        // The second statement records the request, so that a retry of the upload is recognised.
        var isBegun = await database.WriteAsync(
            async (_, transaction) =>
                await transaction.Execute(insert) == 1
                && await transaction.Execute(CommandWrite.InsertCreation(gathering, now, id)) == 1,
            CancellationToken.None
        );
        return isBegun ? null
            : await database.First<long>(count) >= FilmLimits.MaxFilms ? FilmRefusals.TooMany
            : CommonRefusals.Conflict;
    }

    /// <summary>Stores the conversion's progress. False if the film has been removed meanwhile.</summary>
    public async Task<bool> Advance(string id, int percent) =>
        await database.Execute($"update film set progress = {percent}, at = {clock.Now()} where id = {id}") == 1;

    /// <summary>
    /// Marks the film as converted. If it has been removed meanwhile, the next clean-up takes its files.
    /// </summary>
    public Task Finish(string id, string media, string? sound, Recording converted, string? small = null) =>
        database.Execute(
            $"""
            update film set media = {media}, sound = {sound}, small = {small}, video = {converted.IsVideo},
                length = {(long)(converted.Duration * 1000)}, progress = 100, fault = null, at = {clock.Now()}
            where id = {id}
            """
        );

    public Task Fail(string id, Refusal why) =>
        database.Execute($"update film set fault = {why.Rule} where id = {id} and media is null and fault is null");

    public Task Remove(string id) =>
        database.WriteAsync(
            async (_, transaction) =>
            {
                Sql files = $"""
                    id in (select media from film where id = {id} union all select sound from film where id = {id}
                        union all select small from film where id = {id})
                    """;
                await transaction.Execute(MediaStore.Remove(files));
                return await transaction.Execute($"delete from film where id = {id}");
            },
            CancellationToken.None
        );

    /// <summary>The SQL that deletes a gathering's films. Their files go with the gathering's other media.</summary>
    public static Sql Erase(string gathering) => $"delete from film where gathering = {gathering}";
}
