using System.Text.Json.Serialization;
using Grains.Gatherings;

namespace Modules.Elections;

/// <summary>Opens a post for self-nomination. The vote follows by itself.</summary>
internal sealed record CallPostElection(string? RequestId, Role? Role, int NominationDays, int VotingDays, int Years);

/// <summary>Nominates the sender, changes their statement, or withdraws.</summary>
internal sealed record NominateSelf(
    string? RequestId,
    [property: JsonRequired] bool Stands,
    [Optional, Text(200)] string? Statement
);

/// <summary>A secret ballot.</summary>
/// <param name="Choice">From 0: the round's candidates, then "no" if there is only one, then abstention.</param>
internal sealed record VoteForPost(string? RequestId, int Round, [property: JsonRequired] int Choice);

/// <summary>The winner's answer.</summary>
internal sealed record WinnersAnswer(string? RequestId, [property: JsonRequired] bool Accepts);

/// <summary>What people do in an election to a post. <see cref="PostClock"/> does the rest.</summary>
internal sealed class PostElections(
    CommandRunner commands,
    HubDatabase database,
    PostQueries queries,
    Constituencies constituencies,
    OfficeService offices,
    MeetingPolicies policies,
    SecretBoxes boxes,
    IGrainFactory grains,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    public Task<CommandOutcome> Call(Actor actor, string node, CallPostElection request) =>
        commands.RunFor(actor.Member, request.RequestId, $"post {node} {request.Role}", async now =>
        {
            if (await constituencies.Find(actor, node) is not { Sees: true } branch)
            {
                return CommonRefusals.NotFound;
            }

            if (PostRules.ValidateCall(branch, request) is { } refusal)
            {
                return refusal;
            }

            var members = await constituencies.PartyMembers(branch.Node);
            if (members.Count < SecretBoxes.MinVoters)
            {
                return ElectionRefusals.FewMembers;
            }

            if (
                await database.First<long>(
                    $"select count(*) from post_election where node = {branch.Node.Id} and role = {request.Role} and ends_at is not null"
                ) > 0
            )
            {
                return ElectionRefusals.Running;
            }

            var (id, policy) = (Ids.New("pe-"), await policies.On(calendar.DateOf(now)));
            return ElectionNotices
                .Send(ElectionNews.PostOpen, id, branch.Node.Id, members, now)
                .Must(
                    $"""
                    insert into post_election (id, node, role, years, voting_days, staff_may_stand, needs_majority,
                        stage, ends_at, at)
                    values ({id}, {branch.Node.Id}, {request.Role}, {request.Years}, {request.VotingDays},
                        {policy.StaffMayStand}, {policy.PostsNeedMajority},
                        {PostStage.Nominating}, {now.AddDays(request.NominationDays)}, {now})
                    """
                )
                .Audit(PostActions.Call, branch.Node.Id, $"{id} {request.Role}")
                .Answer(id);
        });

    public Task<Refusal?> Stand(Actor actor, string id, NominateSelf request) =>
        commands.Run(actor.Member, request.RequestId, $"stand {id} {request.Stands}", async now =>
        {
            if (await queries.Open(actor, id) is not var (election, branch))
            {
                return CommonRefusals.NotFound;
            }

            if (
                (ValidateStage(election, PostStage.Nominating, now) ?? PostRules.ValidateStand(branch, election)) is
                { } refusal
            )
            {
                return refusal;
            }

            if (Texts.Optional(() => request.Statement) is not { } statement)
            {
                return ElectionRefusals.Statement;
            }

            // Candidates don't collide with each other, but the new version stops the clock from opening a ballot without them.
            var changes = new Changes()
                .Must(
                    $"update post_election set version = version + 1 where id = {id} and stage = {PostStage.Nominating}"
                )
                .May($"delete from post_candidate where election = {id} and member = {actor.Member}")
                .NotifyPage(election.Node, ElectionNotices.Changed, id);
            return request.Stands
                ? changes.Must(
                    $"insert into post_candidate (election, member, statement) values ({id}, {actor.Member}, {statement})"
                )
                : changes;
        });

    public async Task<Refusal?> Vote(Actor actor, string id, VoteForPost request)
    {
        if (await queries.Open(actor, id) is not var (election, _))
        {
            return CommonRefusals.NotFound;
        }

        if (request.Round != election.Round || ValidateStage(election, PostStage.Voting, clock.Now()) is not null)
        {
            return await boxes.HasTaken(election.BoxOf(request.Round), actor.Member, request.RequestId)
                ? null
                : BoxRefusals.Closed;
        }

        var refusal =
            request.Choice < 0
                ? CommonRefusals.Invalid
                : await grains.GetGrain<ISecretBoxGrain>(election.Box).Cast(actor, request.RequestId, [request.Choice]);
        if (refusal is null)
        {
            grains.GetGrain<IBranchGrain>(election.Node).QueueNotice(new Notice(ElectionNotices.Changed, id)).Ignore();
        }

        return refusal;
    }

    public Task<Refusal?> Accept(Actor actor, string id, WinnersAnswer request) =>
        commands.Run(actor.Member, request.RequestId, $"accept {id} {request.Accepts}", async now =>
        {
            if (await queries.Open(actor, id) is not var (election, branch))
            {
                return CommonRefusals.NotFound;
            }

            if (
                (
                    ValidateStage(election, PostStage.Won, now)
                    ?? (election.Winner == actor.Member ? null : ElectionRefusals.Winner)
                ) is
                { } refusal
            )
            {
                return refusal;
            }

            var changes = Save(
                    election with
                    {
                        Stage = request.Accepts ? PostStage.Filled : PostStage.Declined,
                        EndsAt = null,
                    }
                )
                .May($"{ElectionNotices.Withdraw(id)} and member = {actor.Member}");
            if (!request.Accepts)
            {
                return changes.Audit(PostActions.Decline, election.Node, id);
            }

            var outgoing = (await offices.Running(election.Node, now)).Where(it =>
                it.Role == election.Role && (it.Reason is null || it.Member == actor.Member)
            );
            return PostRules.ValidateStand(branch, election)
                ?? changes.Then(
                    OfficeService.Succeed(
                        election.Node,
                        id,
                        outgoing,
                        [(actor.Member, election.Role)],
                        election.Years,
                        now
                    )
                );
        });

    public Task<Refusal?> Cancel(Actor actor, string id, GiveReason request) =>
        commands.Run(actor.Member, request.RequestId, $"cancel {id}", async now => await queries.Open(actor, id) switch
            {
                null => CommonRefusals.NotFound,
                (_, { Organises: false }) => ElectionRefusals.Committee,
                var (election, _) when election.Stage > PostStage.Voting || election.EndsAt <= now =>
                    ElectionRefusals.Stage,
                var (election, _) when Texts.Required(() => request.Reason) is { } reason => Save(
                        election with
                        {
                            Stage = PostStage.Cancelled,
                            EndsAt = null,
                            Reason = reason,
                        }
                    )
                    .Then(SecretBoxes.Discard(election.Box, now))
                    .May(ElectionNotices.Withdraw(id))
                    .Audit(PostActions.Cancel, election.Node, id),
                _ => ElectionRefusals.Reason,
            });

    internal static Changes Save(PostElection next) =>
        new Changes()
            .Must(
                $"""
                update post_election set stage = {next.Stage}, round = {next.Round}, ends_at = {next.EndsAt},
                    winner = {next.Winner}, reason = {next.Reason}, version = version + 1
                where id = {next.Id} and version = {next.Version}
                """
            )
            .NotifyPage(next.Node, ElectionNotices.Changed, next.Id);

    private static Refusal? ValidateStage(PostElection election, PostStage stage, DateTimeOffset now) =>
        election.Stage == stage && now < election.EndsAt ? null : ElectionRefusals.Stage;
}

/// <summary>Names in the audit. They are stored; never rename one.</summary>
internal static class PostActions
{
    public const string Call = "election.post-call";
    public const string Cancel = "election.post-cancel";
    public const string Close = "election.post-close";
    public const string Decline = "election.post-decline";
    public const string Open = "election.post-open";
}
