using System.Text.Json.Serialization;

namespace Modules.Elections;

/// <summary>Somebody in an evaluation, as they were on its day.</summary>
/// <param name="Group">Their 党小组; empty if they were in none.</param>
/// <param name="Probationary">They get no grade, and so have no line.</param>
/// <param name="HasLeft">They no longer belong to the branch.</param>
public sealed record EvaluatedPerson(string Member, string Name, string Group, bool Probationary, bool HasLeft)
{
    /// <summary>Only for the person, and for those who keep their file today.</summary>
    [JsonIgnore]
    public DateOnly? JoinedOn { get; init; }

    [JsonIgnore]
    public Role[] Posts { get; init; } = [];
}

[method: ExplicitConstructor]
internal sealed record EvaluatedMember(string Member, string Name, Category Category, bool Mobile);

/// <summary>Who takes part in an evaluation. It checks no right to their names.</summary>
public sealed class EvaluationPeople(HubDatabase database, HubCalendar calendar) : IFeature
{
    /// <summary>The branch's Party members, and those who take part in it with an activity card.</summary>
    internal Task<IReadOnlyList<EvaluatedMember>> Today(NodeRow branch) =>
        database.Query<EvaluatedMember>(
            $"""
            select p.id as member, p.name, p.category, {IsMobile} as mobile from member p
            where p.id in ({Constituencies.PartyMembersOf(branch)} union select member from membership
                where node = {branch.Id} and kind = 'Card' and until is null)
            order by p.name, p.id
            """
        );

    /// <summary>The same at an earlier moment.</summary>
    internal Task<IReadOnlyList<EvaluatedMember>> At(NodeRow branch, DateTimeOffset at)
    {
        Sql visitors = $"select v.member from ({RosterAsItWas.Visitors($"{branch.Id}", at)}) v where v.kind = 'Card'";
        var roster = RosterAsItWas.OnRoster(TreeAsItWas.IdsOfPartsAt([branch.Id], at), at);
        return database.Query<EvaluatedMember>(
            $"""
            select p.id as member, p.name, p.category,
                case when p.id in ({visitors}) then 1 else {IsMobile} end as mobile
            from ({roster} union {RosterAsItWas.People(visitors, at)}) p
            where p.category in ('Full', 'Probationary', 'Disciplined') order by p.name, p.id
            """
        );
    }

    /// <summary>The end of the day on which it was held, but no later than it was entered.</summary>
    internal DateTimeOffset MomentOf(DateOnly? heldOn, DateTimeOffset entered) =>
        heldOn is { } day && day < calendar.DateOf(entered)
            ? calendar.At(day.AddDays(1), TimeOnly.MinValue).AddMilliseconds(-1)
            : entered;

    /// <summary>Those who have a line, in its order, and then the probationary members.</summary>
    internal async Task<EvaluatedPerson[]> GetAll(EvaluationFile file)
    {
        var (branch, actor) = file.Branch;
        var at = MomentOf(file.Evaluation.HeldOn, file.Evaluation.At);
        var parts = TreeAsItWas.IdsOfPartsAt([branch.Id], at);
        var probationary = (await At(branch, at)).Where(static it => it.Category == Category.Probationary);
        string[] ids =
        [
            .. file.Lines.Select(static it => it.Member).Union(probationary.Select(static it => it.Member)),
        ];
        var staying = (await Today(branch)).Select(static it => it.Member).ToHashSet();
        var rows = await database.Query<Row>(
            $"""
            select m.id, m.name, m.joined_on, home.path,
                case when n.kind = 'Group' and n.id in ({parts}) then n.name else '' end as "group"
            from member m join node home on home.id = m.node
                join node n on n.id = {RosterAsItWas.NodeOf($"m", $"{at}")}
            where m.id in {ids}
            """
        );
        var held = RosterAsItWas.Posts($"o.node in ({parts})", at);
        var posts = await database.Query<(string Member, Role Role)>(
            $"select distinct member, role from ({held}) held"
        );
        return [.. rows.OrderBy(it => Array.IndexOf(ids, it.Id)).Select(PersonOf)];

        EvaluatedPerson PersonOf(Row row) =>
            new(
                row.Id,
                row.Name,
                row.Group,
                file.LineOf(row.Id) is null,
                !file.Branch.HasEnded && !staying.Contains(row.Id)
            )
            {
                JoinedOn =
                    row.Id == actor.Member || DataRights.AuthorizeRolls(actor, row.Path) is null ? row.JoinedOn : null,
                Posts = [.. posts.Where(it => it.Member == row.Id).Select(static it => it.Role).Order()],
            };
    }

    private static Sql IsMobile =>
        $"""
            case when p.relation <> 'Registered' or exists (select 1 from membership s where s.member = p.id
                and s.kind = 'Card' and s.until is null) then 1 else 0 end
            """;

    [method: ExplicitConstructor]
    private sealed record Row(string Id, string Name, DateOnly? JoinedOn, string Path, string Group);
}
