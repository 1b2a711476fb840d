using Grains.Gatherings;

namespace Modules.Meetings;

/// <param name="Films">The caller's own and those that were played; for the chair and the lecturer all. The newest first.</param>
/// <param name="ServerAt">The hub's clock, by which a film's position is worked out.</param>
public sealed record FilmsView(FilmView[] Films, DateTimeOffset ServerAt);

/// <param name="Length">In milliseconds; 0 until it is ready.</param>
/// <param name="Progress">Of its conversion, in percent.</param>
public sealed record FilmView(
    string Id,
    string Name,
    bool Video,
    long Length,
    int Progress,
    bool Ready,
    bool MayRemove,
    DeckFault? Fault
);

/// <summary>Who may see which film. They follow the access rules of the room's log, as slides do.</summary>
public sealed class FilmAccess(Films films, MeetingLogs logs, TimeProvider clock) : IWebFeature
{
    public async Task<FilmsView> Read(StageCaller caller) =>
        new([.. (await Visible(caller)).Select(film => ViewOf(caller, film))], clock.Now());

    public async Task<IEnumerable<Film>> Visible(StageCaller caller)
    {
        var readsLog = await ReadsLog(caller);
        return (await films.GetAll(caller.Id)).Where(film => IsVisible(caller, film, readsLog));
    }

    /// <summary>Null unless the caller may see it.</summary>
    public async Task<Film?> Find(StageCaller caller, string id) =>
        await films.Find(caller.Id, id) is { } film && IsVisible(caller, film, await ReadsLog(caller)) ? film : null;

    public FilmView ViewOf(StageCaller caller, Film film) =>
        new(
            film.Id,
            film.Name,
            film.Video,
            film.Length,
            film.Progress,
            film.Media is not null,
            MayRemove(caller, film),
            film.Failure(clock.Now()) is { } why ? new DeckFault(why.Rule, why.Zh, why.En) : null
        );

    public static bool MayRemove(StageCaller caller, Film film) => caller.MayChair || film.Owner == caller.Actor.Member;

    private static bool IsVisible(StageCaller caller, Film film, bool readsLog) =>
        film.Owner == caller.Actor.Member || (readsLog && (caller.Leads || film.Played));

    private async Task<bool> ReadsLog(StageCaller caller) =>
        caller.IsGuest || await logs.Authorize(caller.Id, caller.Actor.Member) is null;
}
