using System.Text.Json.Serialization;

namespace Modules.Registry;

/// <summary>An officer has made sure that the member and those with the same name and phone are different people.</summary>
internal sealed record TellApart(string? RequestId);

/// <summary>A member who is perhaps one person with somebody else. Id and name are absent where the reader may not know who it is.</summary>
/// <param name="OtherNodeName">Absent where the reader may not see the other one.</param>
[method: ExplicitConstructor]
internal sealed record Namesake(
    string? Member,
    [property: NameOf("Member", At = "Path", Also = ["OtherNodeName"])] string? Name,
    Relation Relation,
    string NodeName,
    [property: JsonIgnore] string Path,
    [property: JsonIgnore] string Other,
    [property: NameOf("Other", At = "OtherPath", KeepsId = true)] string? OtherNodeName,
    [property: JsonIgnore] string OtherPath
);

/// <summary>Members on two rosters with the same name and phone. The hub says so and never merges them.</summary>
internal sealed class Namesakes(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    DistrictTotals districts
) : IFeature, ITallies, IWithdrawable
{
    public Task<IReadOnlyList<Namesake>> Below(string path, ListMark after, CancellationToken cancellation = default) =>
        districts.Page(
            path,
            Any,
            static any => any,
            after,
            stretch => Read(stretch, after, cancellation),
            cancellation: cancellation
        );

    IEnumerable<Tally> ITallies.Ready(DateOnly today) => [Any];

    /// <summary>Holds for both of a pair, so it takes an officer who keeps the files of one of them.</summary>
    public Task<Refusal?> TellApart(Actor actor, string member, TellApart request) =>
        commands.Run(actor.Member, request.RequestId, $"{member}/apart", async now =>
        {
            if (
                await organisation.Actor(member, default) is not { } it
                || Rights.AuthorizePersonnel(actor, it.Path) is not null
                || member == actor.Member
            )
            {
                return CommonRefusals.NotFound;
            }

            var others = await database.Query<string>(
                $"select y.id from member m join member y on y.phone = m.phone where m.id = {member} and y.id in (select x.id {Others(it.Path)})"
            );
            return new Changes()
                .Audit(PocketActions.Namesakes, member)
                .Insert(
                    $"namesake (member, other, decided_by, at)",
                    others.SelectMany(other => new[] { (One: member, Other: other), (One: other, Other: member) }),
                    pair => $"{pair.One}, {pair.Other}, {actor.Member}, {now}",
                    $"on conflict do nothing"
                );
        });

    /// <summary>Withdrawn, the pair is listed as perhaps one person again.</summary>
    public async Task<IEnumerable<Withdrawal>> Withdrawals(Actor officer, Actor member)
    {
        var id = member.Member;
        if (
            Rights.AuthorizePersonnel(officer, member.Path) is not null
            || await database.First<DateTimeOffset?>($"select max(at) from namesake where member = {id}") is not { } at
        )
        {
            return [];
        }

        var undone = new Changes()
            .Must(
                $"delete from namesake where other = {id} and member in (select other from namesake where member = {id})"
            )
            .Must($"delete from namesake where member = {id}");
        return [new Withdrawal(RemedyKind.Namesake, id, at, "", _ => Task.FromResult(undone))];
    }

    /// <summary>The members <c>x</c> of the same tree who are perhaps one person with the member <c>m</c>.</summary>
    internal static Sql Others(string path) =>
        $"""
            from member x cross join node r
            where x.phone = m.phone and x.name = m.name and x.id <> m.id and r.id = x.node
                and substr(r.path, 2, length({Subtree.RootOf(path)})) = {Subtree.RootOf(path)}
                and not exists (select 1 from namesake s where s.member = m.id and s.other = x.id)
            """;

    private Tally<bool> Any =>
        new("namesakes", async (stretch, _) => (await Read(stretch, ListMark.Start, default)).Count > 0);

    private Task<IReadOnlyList<Namesake>> Read(Stretch stretch, ListMark after, CancellationToken cancellation) =>
        database.Query<Namesake>(
            $"""
            select p.member, p.name, p.relation, p.node_name, p.path, p.other, {BranchOfGroup.PlaceName(
                $"k"
            )} as other_node_name,
                k.path as other_path
            from (
                select m.id as member, m.name, m.relation, {BranchOfGroup.PlaceName($"n")} as node_name, n.path,
                (select min(x.id) {Others(stretch.From)}) as other
                from node n cross join member m
                where {after.After(stretch, $"m.id")} and m.node = n.id and exists (select 1 {Others(stretch.From)})
                order by n.path, m.id limit {ListMark.PageSize}) p
            join member y on y.id = p.other join node k on k.id = y.node order by p.path, p.member
            """,
            cancellation
        );
}
