using System.Globalization;

namespace Platform.Organisation;

/// <summary>
/// Enters a stay from before Hub. With <paramref name="Member"/>, somebody of the branch was away for a time, or came from
/// <paramref name="Elsewhere"/>. With <paramref name="Name"/>, somebody left for good, or moved to <paramref name="Elsewhere"/>.
/// </summary>
/// <param name="LastDay">In the branch that they left.</param>
/// <param name="Elsewhere">Another branch under the same organisation.</param>
/// <param name="Group">Their 党小组 in this branch.</param>
/// <param name="NextDay">When they came to their next branch, or came back.</param>
/// <param name="Namesake">The name is not that of the person who is known under it.</param>
public sealed record EnterPastStay(
    string? RequestId,
    DateOnly? LastDay,
    string? Member = null,
    [Text(50)] string? Name = null,
    string? Elsewhere = null,
    string? Group = null,
    DateOnly? FirstDay = null,
    DateOnly? NextDay = null,
    EndReason Why = EndReason.TransferredOut,
    bool Namesake = false
);

/// <summary>Enters a post that is over.</summary>
/// <param name="Group">For the leader of a 党小组.</param>
public sealed record EnterPastPost(
    string? RequestId,
    string? Member,
    Role? Role,
    DateOnly? LastDay,
    DateOnly? FirstDay = null,
    string? Group = null
);

/// <summary>Lets those who keep a branch's roster say who was there before Hub. None of it gives a right today.</summary>
public sealed class PastService(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    NumberMint numbers,
    NameRule names,
    HubCalendar calendar
) : IFeature
{
    private const int FirstRegion = 100_000;

    public Task<Refusal?> Enter(Actor actor, string node, EnterPastStay request) =>
        commands.Run(actor.Member, request.RequestId, $"past-stay {node}", async now =>
        {
            if (await KeptBranch(actor, node) is not { } branch)
            {
                return CommonRefusals.NotFound;
            }

            if (CheckDays(request.FirstDay, request.LastDay, request.NextDay, calendar.DateOf(now)) is { } refusal)
            {
                return refusal;
            }

            var elsewhere = request.Elsewhere is { } id ? await organisation.Node(id, default) : null;
            if (
                await Part(branch, request.Group) is not { } part
                || (request.Elsewhere is not null && !AreSisters(branch, elsewhere))
            )
            {
                return PastRefusals.Place;
            }

            return request.Member is { } member
                ? await OfOwnMember(actor, branch, member, elsewhere ?? part, request, now)
                : await OfSomebodyGone(actor, branch, part, elsewhere, request, now);
        });

    public Task<Refusal?> Enter(Actor actor, string node, EnterPastPost request) =>
        commands.Run(actor.Member, request.RequestId, $"past-post {node}", async now =>
        {
            if (await KeptBranch(actor, node) is not { } branch)
            {
                return CommonRefusals.NotFound;
            }

            if (CheckDays(request.FirstDay, request.LastDay, null, calendar.DateOf(now)) is { } refusal)
            {
                return refusal;
            }

            if (await Part(branch, request.Group) is not { } part)
            {
                return PastRefusals.Place;
            }

            if (request.Role is not { } role || !OfficeRules.Has(part.Kind, role))
            {
                return OfficeRefusals.Role;
            }

            if (await EverIn(branch, $"m.id = {request.Member ?? ""}") is not { } member)
            {
                return PastRefusals.Person;
            }

            return PastRows
                .Store([new PastPost(member, part.Id, role, request.FirstDay, request.LastDay!.Value)])
                .Then(Entered(actor, branch, part, member, now));
        });

    /// <summary>What a branch's corrected entries are listed under.</summary>
    public static string Subject(string branch) => $"{branch}/past";

    internal static Refusal? CheckDays(DateOnly? first, DateOnly? last, DateOnly? next, DateOnly today) =>
        last is null
        || last >= today
        || last < RosterWords.Earliest
        || first < RosterWords.Earliest
        || first > last
        || next <= last
            ? PastRefusals.Days
            : null;

    /// <summary>From the day on which Hub got somebody, it has seen where they were.</summary>
    internal static async Task<Refusal?> CheckStay(HubDatabase database, PastStay stay, DateOnly enteredOn)
    {
        if (stay.LastDay >= enteredOn || stay.NextDay > enteredOn)
        {
            return PastRefusals.InHub;
        }

        // A stay without a first day begins where the one before it ends.
        var (since, until) = (PastRows.StartOf(stay.FirstDay ?? stay.LastDay), PastRows.EndOf(stay.LastDay));
        var other = await database.First<string>(
            $"""
            select id from past_stay where member = {stay.Member} and id <> {stay.Id}
                and until > {since} and case when since > 0 then since else until - 1 end < {until}
            """
        );
        return other is null ? null : PastRefusals.Overlap;
    }

    /// <summary>The duties of this year and the last count the branch's people again.</summary>
    internal static Changes Changed(string branch, string member, DateTimeOffset now) =>
        new Changes()
            .Audit(PastActions.Change, branch, member)
            .TouchDuties(branch)
            .TouchDuties(branch, HubCalendar.Usual.DateOf(now).Year - 1);

    private static bool AreSisters(NodeRow branch, NodeRow? other) =>
        other is not null && other.Id != branch.Id && other.Parent == branch.Parent && RosterPath.IsBranch(other.Kind);

    private static Changes Entered(Actor actor, NodeRow branch, NodeRow place, string member, DateTimeOffset now)
    {
        var record = new DecisionRecord(AmendmentKind.PastEntered, $"{member}/past", place.Name)
        {
            Members = [member],
            Page = member,
        };
        return Changed(branch.Id, member, now).Then(record.Store(actor, "", now));
    }

    private async Task<Changes> OfOwnMember(
        Actor actor,
        NodeRow branch,
        string member,
        NodeRow place,
        EnterPastStay request,
        DateTimeOffset now
    )
    {
        if (await EverIn(branch, $"m.id = {member}") is null)
        {
            return PastRefusals.Person;
        }

        if (request.Elsewhere is not null)
        {
            return await Stay(actor, branch, member, place, request, now);
        }

        if (request.NextDay is null)
        {
            return PastRefusals.Return;
        }

        var arrived = await database.First<DateOnly?>($"select arrived_on from member where id = {member}");
        var firstDay = request.FirstDay ?? (arrived <= request.LastDay ? arrived : null);
        return await Stay(actor, branch, member, place, request with { FirstDay = firstDay }, now);
    }

    private async Task<Changes> OfSomebodyGone(
        Actor actor,
        NodeRow branch,
        NodeRow part,
        NodeRow? target,
        EnterPastStay request,
        DateTimeOffset now
    )
    {
        if (
            Texts.Required(() => request.Name) is not { } typed
            || RosterWords.ToName(TableText.Tidy(typed)) is not { } name
        )
        {
            return PastRefusals.Person;
        }

        if (!request.Namesake && await EverIn(branch, $"m.name = {name}") is not null)
        {
            return PastRefusals.Namesake;
        }

        if (target is null)
        {
            return !request.Namesake && await IsInSister(actor, branch, name)
                ? PastRefusals.InSister
                : await Leaver(actor, branch, part, name, request, now);
        }

        var found = await database.Query<string>(
            $"select id from member where name = {name} and node in ({TreeAsItWas.Parts(target.Id)})"
        );
        var withheld = await names.Withheld(new ListReader(actor, target.Path) { IsOneRoster = true }, found);
        return found.Except(withheld).ToList() is [var member]
            ? await Stay(actor, branch, member, part, request, now)
            : PastRefusals.NotThere;
    }

    private async Task<bool> IsInSister(Actor actor, NodeRow branch, string name)
    {
        var found = await database.Query<(string Member, string Path)>(
            $"""
            select m.id, b.path from member m join node n on n.id = m.node
            join node b on b.id = case when n.kind = 'Group' then n.parent else n.id end
            where m.name = {name} and b.parent = {branch.Parent ?? ""} and b.kind in ('Branch', 'JointBranch')
            """
        );
        foreach (var (member, path) in found)
        {
            if ((await names.Withheld(new ListReader(actor, path) { IsOneRoster = true }, [member])).Count == 0)
            {
                return true;
            }
        }

        return false;
    }

    private async Task<Changes> Stay(
        Actor actor,
        NodeRow branch,
        string member,
        NodeRow place,
        EnterPastStay request,
        DateTimeOffset now
    )
    {
        var stay = new PastStay(member, place.Id, request.FirstDay, request.LastDay!.Value)
        {
            NextDay = request.NextDay,
        };
        var enteredAt = await database.First<DateTimeOffset>($"select created_at from member where id = {member}");
        if (await CheckStay(database, stay, calendar.DateOf(enteredAt)) is { } refusal)
        {
            return refusal;
        }

        return PastRows.Store([stay]).Then(Entered(actor, branch, place, member, now));
    }

    private async Task<Changes> Leaver(
        Actor actor,
        NodeRow branch,
        NodeRow part,
        string name,
        EnterPastStay request,
        DateTimeOffset now
    )
    {
        var ownRegion = await database.First<string>(
            $"select substr(number, 1, 6) from member where id = {actor.Member}"
        );
        var region = int.TryParse(ownRegion, CultureInfo.InvariantCulture, out var known)
            ? Math.Max(known, FirstRegion)
            : FirstRegion;
        var today = calendar.DateOf(now);
        var number = (await numbers.MintAsync(region, today.Year, today.Month))[0];
        var person = new RosterMember(
            Ids.New("m-"),
            number,
            name,
            Category.Full,
            Relation.Registered,
            part.Id,
            null,
            null,
            null,
            false
        )
        {
            Arrived = request.FirstDay,
        };
        return PastRows
            .Store([new PastLeaver(person, request.LastDay!.Value, request.Why)], actor.Member, now)
            .Must(
                $"""
                insert into organisation_change (at, kind, subject, version, cause, source, actor)
                select {now}, 'Recount', {NodePaths.Upwards(
                    branch.Path
                ).Last()}, version, 'import', '', {actor.Member} from organisation_tree
                """
            )
            .Then(Changed(branch.Id, person.Id, now));
    }

    private async Task<NodeRow?> KeptBranch(Actor actor, string id) =>
        await organisation.Node(id, default) is { } node
        && RosterPath.IsBranch(node.Kind)
        && DataRights.AuthorizeRolls(actor, node.Path) is null
            ? node
            : null;

    /// <summary>The branch itself, or one of its groups.</summary>
    private async Task<NodeRow?> Part(NodeRow branch, string? group)
    {
        if (group is null)
        {
            return branch;
        }

        return await organisation.Node(group, default) is { Kind: NodeKind.Group } node && node.Parent == branch.Id
            ? node
            : null;
    }

    private Task<string?> EverIn(NodeRow branch, Sql which) =>
        database.First<string>(
            $"""
            select m.id from member m
            where {which} and m.id in ({RosterAsItWas.EverOn(TreeAsItWas.Parts(branch.Id))}) and {RosterAsItWas.IsReal(
                $"m.id"
            )}
            """
        );
}
