using System.Security.Cryptography;
using Platform.Storage.Queries;

namespace Modules.Services;

/// <param name="Jurors">They join those who were named before: nobody is taken off a jury.</param>
/// <param name="Until">Until when they mark, in Unix milliseconds. It can only be put off.</param>
internal sealed record NameJury(string? RequestId, string[]? Jurors, long Until);

/// <param name="Marks">One for each criterion. They are final.</param>
internal sealed record MarkBid(string? RequestId, string? Unit, int[]? Marks);

[method: ExplicitConstructor]
internal sealed record JurorChoice(string Id, string Name, string Unit);

/// <summary>
/// Jurors are named once the bids are open, because only then is it known who is from a bidding unit.
/// </summary>
internal sealed class Jury(CommandRunner commands, HubDatabase database, ActivityStore store, ActivityNotices notices)
    : IFeature
{
    /// <summary>People who hold a post: posts are public, so the search gives away nobody's membership.</summary>
    public async Task<IReadOnlyList<JurorChoice>?> Choices(Actor actor, string id, string? word) =>
        await store.Organised(actor, id) is not { State: ActivityState.Judging } row
            ? null
            : await database.Query<JurorChoice>(
                $"""
                select m.id, m.name, min(n.name) as unit from office o join member m on m.id = o.member
                    join node n on n.id = o.node
                where o.ended_at is null and n.id like 'b-%'
                    and lower(m.name) like {Like.Holding(PlainText.Clean(word))} escape '!'
                    and ({PlainText.Clean(word)} <> '' or n.id = {row.Node} or n.parent = {row.Node})
                    and not {Contest.FromBidder(id)}
                group by m.id, m.name order by min(length(n.path)), m.name, m.id limit {Hosts.Found}
                """
            );

    public Task<Refusal?> Name(Actor actor, string id, NameJury request) =>
        commands.Run(actor.Member, request.RequestId, $"jury {id} {request.Until}", async now =>
        {
            if (await store.Organised(actor, id) is not { } row)
            {
                return CommonRefusals.NotFound;
            }

            var contest = await Contest.Read(database, id);
            string[] added = [.. (request.Jurors ?? []).Except(contest.Jurors.Select(static it => it.Member))];
            Sql fit = $"""
                select m.id from member m
                where m.id in {added}
                    and exists (select 1 from office where member = m.id and node like 'b-%' and ended_at is null)
                    and not {Contest.FromBidder(id)}
                """;
            Sql jury = $"select member from activity_juror where activity = {id}";
            return row.State != ActivityState.Judging ? ActivityRefusals.Changed
                : contest.Sitting.Length + added.Length is < BidRules.MinJurors or > BidRules.MaxJurors
                || !added.All(RequestId.IsValid)
                || (await database.Query<string>(fit)).Count < added.Length
                    ? ActivityRefusals.BidJurors
                : request.Until <= now.Ms() || request.Until > row.EndsAt.Ms() || request.Until < row.DueAt.Ms()
                    ? ActivityRefusals.BidDeadline
                : added
                    .Aggregate(row.Becomes(row.State), (changes, juror) =>
                        changes.Push(juror, NoticeKinds.Desk, row.Node)
                    )
                    .Must($"update activity set due_at = {request.Until} where id = {id}")
                    .Audit(ActivityActions.Jury, row.Node, id)
                    .Insert($"activity_juror (activity, member)", added, juror => $"{id}, {juror}")
                    .Then(
                        await notices.Send(new ActivityNotice(ActivityNews.Juror, id, row.Title, "", now), jury, fit)
                    );
        });

    public Task<Refusal?> Mark(Actor actor, string id, MarkBid request) =>
        commands.Run(actor.Member, request.RequestId, $"mark {id} {request.Unit}", async now =>
        {
            var contest = await Contest.Read(database, id);
            return await store.Visible(actor, id) is not { } row || !contest.Sitting.Contains(actor.Member)
                    ? CommonRefusals.NotFound
                : row.State != ActivityState.Judging || row.DueAt <= now ? ActivityRefusals.BidClosed
                : contest.Bids.All(it => it.Node != request.Unit) ? ActivityRefusals.BidUnknown
                : contest.Marks.Any(it => it.Unit == request.Unit && it.Juror == actor.Member)
                    ? ActivityRefusals.BidMarked
                : request.Marks?.Length != contest.Criteria.Count
                || request.Marks.Any(static it => it is < 0 or > BidRules.MaxMark)
                    ? ActivityRefusals.BidMarkRange
                : row.Lock()
                    .NotifyWorklist(row.Node)
                    .Push(actor.Member, NoticeKinds.Desk, row.Node)
                    .Must(
                        $"insert into activity_mark (activity, node, member, marks, at) values ({id}, {request.Unit}, {actor.Member}, {string.Join(' ', request.Marks)}, {now})"
                    );
        });

    /// <summary>
    /// Not before everybody has marked or the time is up, so that nobody can be left out for the marks they gave.
    /// </summary>
    public Task<Refusal?> Count(Actor actor, string id, ActivityRequest request) =>
        commands.Run(actor.Member, request.RequestId, $"count {id}", async now =>
        {
            if (await store.Organised(actor, id) is not { } row)
            {
                return CommonRefusals.NotFound;
            }

            var contest = await Contest.Read(database, id);
            var complete = contest.Complete;
            var refusal =
                row.State != ActivityState.Judging ? ActivityRefusals.Changed
                : complete.Length < contest.Sitting.Length && now < row.DueAt ? ActivityRefusals.BidMarking
                : complete.Length < BidRules.MinJurors ? ActivityRefusals.BidTooFew
                : null;
            if (refusal is not null)
            {
                return refusal;
            }

            var changes = contest
                .Jurors.Select(static it => it.Member)
                .Except(complete)
                .Aggregate(row.Becomes(ActivityState.Judged), (all, juror) =>
                    all.Must($"update activity_juror set left_out = 1 where activity = {id} and member = {juror}")
                );
            foreach (
                var bid in BidRules.Rank(
                    contest.Criteria,
                    contest.Marks.Where(it => complete.Contains(it.Juror)),
                    static units => RandomNumberGenerator.Shuffle(units.AsSpan())
                )
            )
            {
                changes.Must(
                    $"update activity_bid set standing = {bid.Standing}, lot = {(long?)bid.Lot} where activity = {id} and node = {bid.Unit}"
                );
                if (bid.Lot == 1)
                {
                    changes.Audit(ActivityActions.Draw, row.Node, $"{id} {bid.Unit}");
                }
            }

            return changes;
        });
}
