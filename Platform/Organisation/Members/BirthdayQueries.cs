using System.Text.Json.Serialization;

namespace Platform.Organisation;

/// <summary>Somebody whose day of joining the Party comes round. <paramref name="Years"/>: how many it will be.</summary>
[method: ExplicitConstructor]
public sealed record PartyBirthday(
    string Member,
    [property: NameOf("Member", At = "Path", Line = WithheldLine.IsDropped)] string Name,
    string NodeName,
    DateOnly Joined,
    int Years,
    [property: JsonIgnore] string Path
);

/// <summary>Party birthdays (政治生日): a branch remembers the day on which each of its members joined.</summary>
public sealed class BirthdayQueries(HubDatabase database) : IFeature
{
    public const int Max = 500;

    /// <summary>
    /// Members there and below who joined in this month of an earlier year, by day: one more than <see cref="Max"/>
    /// where there are more.
    /// </summary>
    public Task<IReadOnlyList<PartyBirthday>> In(string path, DateOnly month, CancellationToken cancellation) =>
        database.Query<PartyBirthday>(
            $"""
            select m.id as member, m.name,
                {BranchOfGroup.PlaceName($"n")} as node_name, m.joined_on as joined,
                {month.Year} - cast(substr(m.joined_on, 1, 4) as integer) as years, n.path
            from member m join node n on n.id = m.node
            where n.path >= {path} and n.path < {Paths.End(path)} and n.dissolved_at is null
                and m.category in ('Full', 'Probationary') and substr(m.joined_on, 6, 2) = {month.Text()[5..7]}
                and substr(m.joined_on, 1, 4) < {month.Text()[..4]}
            order by substr(m.joined_on, 9), m.name, m.id limit {Max + 1}
            """,
            cancellation
        );
}
