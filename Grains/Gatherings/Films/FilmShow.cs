using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>
/// Controls the video or music that plays for everybody in a gathering. Play, pause and seek are entries in the
/// gathering's log, from which every page computes the current position.
/// </summary>
public sealed class FilmShow(Room room)
{
    /// <summary>
    /// The film on stage if it is sound only. Unlike a video, that can go on beside slides or a shared screen.
    /// </summary>
    public StageFilm? Music => room.Proceedings.Film is { Video: false } music ? music : null;

    /// <summary>Plays, pauses, seeks or removes a film, if the actor may present.</summary>
    public RoomAnswer DecideCue(CueFilm cue, UnitOfWork work)
    {
        var current = room.Proceedings.Film;
        var sameFilm = current?.Id == cue.Film?.Id ? current : null;
        // No film starts during breakout groups. Only the chair or the lecturer, who "lead", may control another
        // member's film, or displace another member's screen or video.
        var refusal =
            room.Stage.AuthorizePresent(cue.Actor) is { } notOnStage ? notOnStage
            : cue.Film is not null && room.Proceedings.Split is not null ? GroupRefusals.Out
            : current is not null && current.By != cue.Actor.Member && !room.Stage.Leads(cue.Actor) ? FeedRefusals.Taken
            : cue.Film is { Video: true } ? room.Stage.AuthorizeDisplace(cue.Actor)
            : null;
        if (refusal is not null)
        {
            return Refuse(refusal);
        }

        var next = cue.Film is { } film ? ApplyCue(film, sameFilm, cue.Position, WallTimeOf(work)) : null;
        if (next is { Video: true })
        {
            room.Feeds.EndScreen(work);
        }

        if (next != current)
        {
            room.SetProceedings(work, room.Proceedings with { Film = next });
        }

        if (next is not null && sameFilm is null)
        {
            Sql played = $"update film set played = 1 where id = {next.Id}";
            work.Add(SqlWrite.May(played));
            work.Audit(cue.Actor.Member, StageActions.Film, room.Id, next.Id);
        }

        return Done with
        {
            At = work.At,
        };
    }

    /// <summary>Films run by the wall clock, which is the room's time plus the offset <c>ClockSet</c>.</summary>
    public bool IsPlaying(DateTimeOffset now) =>
        room.Proceedings.Film is { Playing: true } film
        && film.PositionAt((now + room.Terms.ClockSet).ToUnixTimeMilliseconds()) < film.Length;

    public void Pause(UnitOfWork work)
    {
        if (room.Proceedings.Film is { Playing: true } film)
        {
            var paused = ApplyCue(film with { Playing = false }, film, null, WallTimeOf(work));
            room.SetProceedings(work, room.Proceedings with { Film = paused });
        }
    }

    /// <summary>Takes a video off the stage, but lets music play on.</summary>
    public void EndVideo(UnitOfWork work)
    {
        if (Music is null)
        {
            End(work);
        }
    }

    public void End(UnitOfWork work)
    {
        if (room.Proceedings.Film is not null)
        {
            room.SetProceedings(work, room.Proceedings with { Film = null });
        }
    }

    /// <summary>
    /// The film's state after a command. <paramref name="sameFilm"/> is its state before, if it was on stage already. A
    /// film that is played at its end starts again.
    /// </summary>
    private static StageFilm ApplyCue(StageFilm requested, StageFilm? sameFilm, long? position, long now)
    {
        var reached = sameFilm?.PositionAt(now) ?? 0;
        var startsAgain = requested.Playing && reached == requested.Length;
        var isUnchanged = sameFilm?.Playing == requested.Playing && position is null && !startsAgain;
        return isUnchanged
            ? sameFilm!
            : requested with
            {
                Position = position ?? (startsAgain ? 0 : reached),
                At = now,
                By = sameFilm?.By ?? requested.By,
            };
    }

    /// <summary>
    /// The time of the current command by the wall clock, which pages compare it with. The room's own time differs if
    /// the server's clock has been set.
    /// </summary>
    private long WallTimeOf(UnitOfWork work) => (work.At + room.Terms.ClockSet).ToUnixTimeMilliseconds();
}
