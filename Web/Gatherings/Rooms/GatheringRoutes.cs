using Grains.Gatherings;
using Grains.Organisation;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Web.Core;

namespace Web.Gatherings;

/// <summary>Reading a gathering.</summary>
[Tags("Gatherings")]
public sealed class GatheringRoutes : IRoutes
{
    private const int LogPage = 200;
    private const int LogPageMost = 500;

    public void Map(IEndpointRouteBuilder api)
    {
        // Nobody sees another's attendance here.
        api.MapGet(
            "/attendance",
            async (HttpContext context, AttendanceQueries attendance, CancellationToken cancellation) =>
                Answers.Ok(await attendance.Own(context.User.Member(), cancellation))
        );
        api.MapGet("/gatherings/{id}", Read);
        api.MapGet("/gatherings/{id}/log", Log);
        api.MapGet("/gatherings/{id}/messages/{seq:long}/versions", Versions);
        api.MapGet("/gatherings/{id}/roster", Roster);
        api.MapGet("/gatherings/{id}/timeline", Timeline);
        api.MapGet("/gatherings/{id}/flags", Flags)
            .Produces<FlagsView>()
            .Produces(StatusCodes.Status204NoContent, typeof(void));
        api.MapGet("/gatherings/{id}/polls", Polls);
        api.MapGet("/gatherings/{id}/polls/{poll}/ballots", Ballots);
    }

    private static async Task<Answer<BriefView>> Read(
        Entrance? entrance,
        GatheringDoor door,
        LogQueries log,
        CancellationToken cancellation
    )
    {
        if (entrance is null)
        {
            return Rulebook.NotFound;
        }

        var brief = (await door.Briefs([entrance], cancellation))[0] with
        {
            Proceedings = entrance.Gathering.Terms.Proceedings,
        };
        // While it is open the live hub tells it to who comes in.
        return brief.State is GatheringState.Closed or GatheringState.Signed
            ? brief with
            {
                Mine = brief.Mine with
                {
                    Appealed = await log.Appealed(entrance.Id, entrance.Actor.Member, cancellation),
                    Voted = await log.Voted(entrance.Id, entrance.Actor.Member, cancellation),
                },
            }
            : brief;
    }

    private static async Task<Answer<LogView>> Log(
        Entrance? entrance,
        LogPages pages,
        MeetingLogs logs,
        long after = 0,
        int count = LogPage,
        long? replyTo = null,
        CancellationToken cancellation = default
    )
    {
        if (after < 0 || count is < 1 or > LogPageMost)
        {
            return Rulebook.Invalid;
        }

        if (entrance is null)
        {
            return Rulebook.NotFound;
        }

        if (await logs.Ask(entrance.Id, entrance.Actor.Member) is { } refusal)
        {
            return refusal;
        }

        var reader = new LogReader(entrance.Id, entrance.Actor.Member, entrance.Officer);
        return await pages.Read(reader, after, count, replyTo, entrance.Gathering.Head, cancellation);
    }

    /// <summary>
    /// What a message said before it was changed: for its author and the officers, and for nobody once it is hidden.
    /// </summary>
    private static async Task<Answer<VersionsView>> Versions(
        long seq,
        Entrance? entrance,
        LogQueries log,
        MeetingLogs logs,
        CancellationToken cancellation
    )
    {
        if (
            entrance is null
            || await log.One(entrance.Id, seq, cancellation) is not { Kind: EntryKind.Message } message
        )
        {
            return Rulebook.NotFound;
        }

        if (!entrance.Officer && message.Author != entrance.Actor.Member)
        {
            return RightRefusals.OfficerOnly;
        }

        var (hidden, edits) = await log.Edits(entrance.Id, seq, cancellation);
        return hidden || await logs.Ask(entrance.Id, entrance.Actor.Member) is not null
            ? Rulebook.NotFound
            : new VersionsView([.. edits.Prepend(message).Select(static e => new VersionView(e.Text ?? "", e.At))]);
    }

    /// <summary>For officers; each look is on record.</summary>
    private static async Task<Answer<RosterPageView>> Roster(
        Entrance? entrance,
        GatheringRosterReader rosters,
        NamesakeHints namesakes,
        Looks looks,
        int? after,
        string? only,
        string? q,
        CancellationToken cancellation
    )
    {
        Presence? wanted = only switch
        {
            "present" => Presence.Present,
            "absent" or "notJoined" => Presence.Absent,
            "excused" => Presence.Excused,
            _ => null,
        };
        var refusal =
            (wanted is null && !string.IsNullOrEmpty(only)) || after < 0 ? Rulebook.Invalid
            : entrance is null ? Rulebook.NotFound
            : RosterScope.AskRoster(entrance.Gathering.Charter, entrance.Actor)
                ?? await looks.NoteAsync(
                    entrance.Actor.Member,
                    RosterActions.Look,
                    entrance.Id,
                    wanted?.ToString() ?? "all"
                );
        if (refusal is not null)
        {
            return refusal;
        }

        var page = await rosters.Page(entrance!, after ?? 0, wanted, q, only == "notJoined", cancellation);
        var lines = Array.ConvertAll(page.Lines, RosterLineView.Of);
        var hints = await namesakes.For(
            entrance!.Actor,
            entrance.Gathering.Charter.NodePath,
            lines.Where(static it => it.Member.Length > 0).Select(static it => (it.Member, it.Name)),
            cancellation
        );
        return new RosterPageView(lines, page.Next, page.Counts) { Namesakes = hints.Count > 0 ? hints : null };
    }

    private static async Task<Answer<Timeline>> Timeline(
        Entrance? entrance,
        AttendanceQueries attendance,
        CancellationToken cancellation
    ) =>
        entrance is null ? Rulebook.NotFound
        : !entrance.Officer ? RightRefusals.OfficerOnly
        : await attendance.Timeline(entrance.Id, cancellation) is { } timeline ? timeline
        : Rulebook.NotFound;

    private static async Task<IResult> Flags(
        string id,
        Acting by,
        Entrance? entrance,
        FlagReader flags,
        string? known = null,
        CancellationToken cancellation = default
    ) => await flags.Read(id, by, entrance?.Officer, known, cancellation);

    private static async Task<Answer<PollsView>> Polls(
        Entrance? entrance,
        LogQueries log,
        CancellationToken cancellation
    ) =>
        entrance is null
            ? Rulebook.NotFound
            : new PollsView(
                entrance.Officer ? await log.Prepared(entrance.Id, cancellation) : [],
                [.. (await log.Polls(entrance.Id, cancellation)).Select(PollView.Of)]
            );

    private static async Task<Answer<BallotsView>> Ballots(
        string poll,
        Entrance? entrance,
        Looks looks,
        LogQueries log,
        MeetingLogs logs,
        GatheringRosterReader rosters,
        CancellationToken cancellation
    )
    {
        if (entrance is not { Officer: true })
        {
            return entrance is null ? Rulebook.NotFound : RightRefusals.OfficerOnly;
        }

        if (
            (await log.Polls(entrance.Id, cancellation)).FirstOrDefault(p => p.Opened.Poll!.Id == poll)
            is not { } opened
        )
        {
            return Rulebook.NotFound;
        }

        // A poll's result stays with the minutes, but who chose what belongs to the log.
        var member = entrance.Actor.Member;
        return
            (
                await logs.Ask(entrance.Id, member)
                ?? await looks.NoteAsync(member, PollActions.Look, entrance.Id, $"{opened.Opened.Seq}")
            )
                is { } refusal
            ? refusal
            : new BallotsView(
                await rosters.Cover(await log.Ballots(entrance.Id, opened, cancellation), entrance, cancellation)
            );
    }
}
