using System.Text.Json.Serialization;

namespace Modules.Registry;

/// <summary>What a member says to an invitation. The names are stored; never rename one.</summary>
public enum InvitationAnswer
{
    Accept,
    Later,
    Elsewhere,
}

/// <summary>请他转入.</summary>
/// <param name="Target">The branch; absent: the one on whose roster the member stands.</param>
public sealed record InviteMember(string? RequestId, [Optional] string? Target);

/// <param name="Place">With <see cref="InvitationAnswer.Elsewhere"/>: where the member is registered, if they want to say.</param>
public sealed record AnswerInvitation(string? RequestId, InvitationAnswer? Answer, [Optional, Text(100)] string? Place);

/// <summary>A transfer that is filled in and waits for its member.</summary>
/// <param name="Transfer">The id that the case gets.</param>
[method: ExplicitConstructor]
public sealed record Invitation(
    [property: JsonIgnore] string Id,
    string Transfer,
    [property: JsonIgnore] string Node,
    [property: JsonIgnore] string Target,
    string TargetName,
    [property: JsonIgnore] string MadeBy,
    string ByName,
    DateTimeOffset At,
    InvitationAnswer? Answer
);

/// <summary>
/// Invitations to transfer in. One is no case yet, so it holds up neither the member's own transfer nor that of their
/// unit; accepting it opens the case and sends it off.
/// </summary>
public sealed class Invitations(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    NameRule names,
    TransferService transfers,
    TransferQueries cases
) : IFeature, INodeEnds
{
    internal const string Notice = "transfer";

    public Task<Refusal?> Invite(Actor actor, string member, InviteMember request) =>
        commands.Run(actor.Member, request.RequestId, $"{member}/invite", async now =>
        {
            if (
                await organisation.Actor(member, default) is not { } it
                || !TransferRights.Covers(actor, it.Path)
                || !await names.Shows(actor, member)
            )
            {
                return CommonRefusals.NotFound;
            }

            var target = await organisation.Node(request.Target ?? it.Branch.Id, default);
            return !Rights.IsPartyMember(it.Category) || !PocketService.Relations.Contains(it.Relation)
                    ? TransferRefusals.Pocket
                : target is null || !TreeRules.TakesMembers(target.Kind) || !TransferRights.Covers(actor, target.Path)
                    ? TransferRefusals.Target
                : await cases.RunningOf(member) is not null ? TransferRefusals.Running
                : await cases.WasSoughtLately(member, now) ? TransferRefusals.PocketSoon
                : new Changes()
                    .Must(
                        PocketService.Sought(
                            actor,
                            request.RequestId!,
                            OutreachMethod.Invitation,
                            "",
                            Ids.New("t-"),
                            member,
                            it.Node,
                            now,
                            target.Id
                        )
                    )
                    .May(new Notification(member, Urgency.Soon, now, InvitationNoticeTarget.Kind).Line)
                    .Audit(PocketActions.Invite, member, target.Id)
                    .Push(member, Notice, member);
        });

    public async Task<Refusal?> Answer(Actor actor, string transfer, AnswerInvitation request, DateTimeOffset now)
    {
        if (request.Answer == InvitationAnswer.Accept)
        {
            // A second tap finds the case that the first one opened.
            return (await Open(actor.Member, now) is { } open && open.Transfer == transfer ? open.Target : null)
                    is { } target
                    ? await transfers.Begin(
                        actor,
                        new BeginTransfer(request.RequestId, transfer, target, "", TransferReason.Work, "", true, null)
                    )
                : (await cases.Find(transfer))?.Member == actor.Member
                    ? await commands.NoteRetry(actor.Member, request.RequestId)
                : CommonRefusals.NotFound;
        }

        return await commands.Run(actor.Member, request.RequestId, $"{transfer}/{request.Answer}", async at =>
        {
            var place = request.Answer == InvitationAnswer.Elsewhere ? Texts.Optional(() => request.Place) : "";
            return await Open(actor.Member, at) is not { } it || it.Transfer != transfer ? CommonRefusals.NotFound
                : request.Answer is not { } answer || !Enum.IsDefined(answer) ? CommonRefusals.Invalid
                : place is null ? TransferRefusals.Text
                : new Changes()
                    .Must(
                        $"update outreach set answer = {answer}, answered_at = {at}, note = {place} where id = {it.Id} and (answer is null or answer = 'Later')"
                    )
                    .Audit(PocketActions.Answer, actor.Member, $"{answer}")
                    .Push(actor.Member, Notice, transfer)
                    .Push(it.MadeBy, Notice, transfer);
        });
    }

    /// <summary>The member's latest invitation, as long as they can accept it.</summary>
    public Task<Invitation?> Open(string member, DateTimeOffset now, CancellationToken cancellation = default) =>
        database.First<Invitation>(
            $"""
            select o.id, o.transfer, o.node, o.target, n.name as target_name, o.made_by, o.made_by_name as by_name,
                o.at, o.answer
            from outreach o join node n on n.id = o.target join member m on m.id = o.member
            where o.member = {member} and o.counts_until > {now} and (o.answer is null or o.answer = 'Later')
                and n.dissolved_at is null and {PocketService.IsAway}
                and not exists (select 1 from outreach later where later.member = o.member and later.at > o.at
                    and later.target is not null)
                and not exists (select 1 from transfer t where t.id = o.transfer)
                and not exists (select 1 from transfer_member x where x.member = o.member and x.running = 1)
            """,
            cancellation
        );

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes
            .May(
                $"update outreach set node = {into}, target = case when target = {node} then {into} else target end where node = {node}"
            )
            .May($"update declaration set grid = {into} where grid = {node}")
            .May($"update declaration set node = {into} where node = {node} and state = 'Waiting'");

    // Who came by the card of a grid that ends is still owed an answer.
    void INodeEnds.Ends(Changes changes, string node, TreeEvent change) =>
        changes.May(
            $"update declaration set node = coalesce((select parent from node where id = {node}), node) where node = {node} and state = 'Waiting'"
        );
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
internal static class PocketActions
{
    public const string Answer = "pocket.answer";
    public const string Invite = "pocket.invite";
    public const string Namesakes = "pocket.namesakes";
    public const string Withdraw = "pocket.withdraw";
}
