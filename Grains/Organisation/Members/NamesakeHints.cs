using Dapper;
using Storage;

namespace Grains.Organisation;

/// <summary>Tells somebody from the others of the same name in a list.</summary>
/// <param name="Number">Their place among those others, from 1, in the order in which they were entered.</param>
/// <param name="PhoneEnd">The last four digits, if the others' differ. Only for readers who keep the roster.</param>
/// <param name="JoinedIn">The year of joining the Party, if the others' differ.</param>
public sealed record NamesakeHint(int Number, string? PhoneEnd, int? JoinedIn)
{
    /// <summary>Their 党小组 or branch, if the others' differ. Only <c>GET /api/namesakes</c> gives it.</summary>
    public string? Unit { get; init; }

    /// <summary>A name in a file, worded as on the pages.</summary>
    public static string Name(string name, NamesakeHint? hint) =>
        hint switch
        {
            null => name,
            { PhoneEnd: { } end } => $"{name}（尾号{end}）",
            { JoinedIn: { } year } => $"{name}（{year}年入党）",
            _ => $"{name}（{hint.Number}）",
        };
}

public sealed class NamesakeHints(HubDatabase database, PrivacyService privacy) : IFeature
{
    private const int Digits = 4;

    /// <summary>By member, for those whose name is in the list more than once.</summary>
    public async Task<Dictionary<string, NamesakeHint>> Among(
        IEnumerable<(string Member, string Name)> people,
        CancellationToken cancellation
    )
    {
        string[] ids =
        [
            .. people
                .GroupBy(static it => it.Name, static it => it.Member)
                .Where(static same => same.Count() > 1)
                .SelectMany(static same => same),
        ];
        var hints = new Dictionary<string, NamesakeHint>();
        if (ids.Length == 0)
        {
            return hints;
        }

        var rows = await database.Query<(string Member, string Name, string? Phone, DateOnly? JoinedOn)>(
            $"select id, name, phone, joined_on from member where id in {ids} order by created_at, id",
            cancellation
        );
        foreach (var same in rows.GroupBy(static it => it.Name))
        {
            foreach (var (nth, it) in same.Index())
            {
                var (end, year) = (EndOf(it.Phone), it.JoinedOn?.Year);
                hints[it.Member] = new NamesakeHint(
                    nth + 1,
                    same.Count(other => EndOf(other.Phone) == end) == 1 ? end : null,
                    same.Count(other => other.JoinedOn?.Year == year) == 1 ? year : null
                );
            }
        }

        return hints;
    }

    /// <summary>For a list that is also read by people who don't keep the roster.</summary>
    public async Task<Dictionary<string, NamesakeHint>> For(
        Actor reader,
        string path,
        IEnumerable<(string Member, string Name)> people,
        CancellationToken cancellation = default
    )
    {
        var hints = await Among(people, cancellation);
        return DataRights.AskRolls(reader, path) is null
            ? hints
            : hints.ToDictionary(static it => it.Key, static it => it.Value with { PhoneEnd = null });
    }

    /// <summary>
    /// For any page: those of these members who share a name with another of them or with somebody of their own branch.
    /// People whose names the reader may not see neither get a hint nor cause one.
    /// </summary>
    public async Task<Dictionary<string, NamesakeHint>> Of(
        Actor reader,
        string[] members,
        CancellationToken cancellation
    )
    {
        var found = await database.Query<Placed>(
            $"""
            select distinct m.id as member, m.name, n.path, b.id as branch, n.name as unit,
                {BranchOfGroup.PlaceName($"n")} as unit_in_full
            from member asked cross join node b cross join node n cross join member m
            where asked.id in {members} and b.id = {BranchOfGroup.IdOf($"asked.node")}
                and (n.id = b.id or (n.parent = b.id and n.kind = 'Group')) and m.node = n.id and m.name = asked.name
            """,
            cancellation
        );
        Placed[] alike =
        [
            .. found.GroupBy(static it => it.Name).Where(static it => it.Count() > 1).SelectMany(static it => it),
        ];
        if (alike is [])
        {
            return [];
        }

        var chosen = await privacy.OfAsync([.. alike.Select(static it => it.Member)], cancellation);
        var shown = Array.FindAll(alike, it =>
            Privacy.Shows(
                reader,
                new Subject(it.Member, it.Path),
                chosen.GetValueOrDefault(it.Member, PrivacySettings.Default)
            )
        );
        var hints = await Among(shown.Select(static it => (it.Member, it.Name)), cancellation);
        return shown
            .Where(it => members.Contains(it.Member) && hints.ContainsKey(it.Member))
            .ToDictionary(static it => it.Member, HintOf);

        NamesakeHint HintOf(Placed person)
        {
            var (hint, same) = (hints[person.Member], Array.FindAll(shown, it => it.Name == person.Name));
            return hint with
            {
                PhoneEnd = DataRights.AskRolls(reader, person.Path) is null ? hint.PhoneEnd : null,
                Unit =
                    same.Count(it => it.UnitInFull == person.UnitInFull) > 1 ? null
                    : same.All(it => it.Branch == person.Branch) ? person.Unit
                    : person.UnitInFull,
            };
        }
    }

    /// <summary>The same lines, with a hint on each namesake.</summary>
    public async Task<MemberLine[]> Add(IReadOnlyList<MemberLine> lines, CancellationToken cancellation)
    {
        var hints = await Among(lines.Select(static it => (it.Member, it.Name)), cancellation);
        return [.. lines.Select(it => it with { Namesake = hints.GetValueOrDefault(it.Member) })];
    }

    private static string? EndOf(string? phone) => phone is { Length: >= Digits } ? phone[^Digits..] : null;

    [method: ExplicitConstructor]
    private sealed record Placed(
        string Member,
        string Name,
        string Path,
        string Branch,
        string Unit,
        string UnitInFull
    );
}
