using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Platform.Http;
using Platform.Storage;
using Web.Tests.Releases;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>Somebody who reads.</summary>
/// <param name="Is">What the page 谁能看到我的什么 would call them.</param>
internal sealed record Onlooker(string Key, string Member, SeenBy Is)
{
    /// <summary>The marker words of the private texts that are theirs to read.</summary>
    public string[] MayRead { get; init; } = [];

    /// <summary>An officer's account that was reset: it sees no hidden name of its own branch either.</summary>
    public bool IsUnconfirmed { get; init; }
}

/// <summary>
/// Searches answers for people and for marker words, and holds what it finds against the route's declaration. Everybody who never
/// held a post hides their name. <c>exceptions.txt</c> lists what is allowed all the same.
/// </summary>
internal sealed partial class Sightings(HubServer hub)
{
    public const string Marker = "暗记";

    public static readonly Regex Exceptions = new(
        string.Join(
            '|',
            File.ReadLines(Path.Combine(Repository.Root(), "Web.Tests", "Matrix", "Privacy", "exceptions.txt"))
                .Where(static it => it is not ("" or ['#', ..]))
                .Select(static it => $"^{it}")
        )
    );

    private readonly HubDatabase _database = hub.Services.GetRequiredService<HubDatabase>();
    private readonly Dictionary<string, ShowsPeople?> _declared = DeclaredRoute
        .Of(hub)
        .ToDictionary(it => it.Row, it => it.Shows);
    private readonly SortedSet<string> _found = [];
    private Dictionary<string, Known> _people = [];
    private int[] _lengths = [];

    /// <summary>Each as "row, what is wrong, reader, place in the answer".</summary>
    public string[] Faults => [.. _found.Where(static it => !Exceptions.IsMatch(it))];

    /// <summary>How many answers had a hidden member in them, rightly or not.</summary>
    public int Named { get; private set; }

    public async Task HideEverybodyAsync()
    {
        await _database.Execute(
            $"""
            insert into privacy (member, audience, changed_at)
            select id, 'Nobody', 0 from member where id not in (select member from office where node like 'b-%') on conflict do nothing
            """
        );
        var rows = await _database.Query<(string Id, string Name, string Number, bool Hides)>(
            $"select m.id, m.name, m.number, case when p.member is null then 0 else 1 end from member m left join privacy p on p.member = m.id"
        );
        var own = (
            await _database.Query<(string Member, string Officer)>(
                $"""
                select s.member, o.member from membership s join node n on n.id = s.node
                    join office o on o.node = n.id or (o.node = n.parent and n.kind = 'Group')
                where o.ended_at is null and o.role in ('Secretary', 'Deputy', 'Organisation', 'Publicity', 'GroupLeader')
                """
            )
        ).ToLookup(static it => it.Member, static it => it.Officer);

        var bearers = rows.CountBy(static it => it.Name).ToDictionary();
        // A name of two characters is also a word, and one that two people bear says nothing.
        _people = (
            from row in rows
            let person = new Known(row.Id, row.Hides, [.. own[row.Id]])
            from word in new[] { row.Id, row.Number, row.Name }
            where word != row.Name || (word.Length > 2 && bearers[word] == 1)
            select (word, person)
        ).ToDictionary();
        _lengths = [.. _people.Keys.Select(static it => it.Length).Distinct()];
    }

    /// <param name="ask">Answers the body, or null for a refusal.</param>
    public async Task CheckAsync(string row, Onlooker reader, Func<Task<byte[]?>> ask)
    {
        var before = await LooksAsync(reader);
        if (await ask() is not { } body)
        {
            return;
        }

        var (declared, named) = (_declared.GetValueOrDefault(row), new List<string>());
        foreach (var (at, text) in AnswerContent.Of(body))
        {
            var place = Position().Replace(at, "[]");

            if (MarkerWord().Matches(text).Any(it => !reader.MayRead.Contains(it.Value)))
            {
                Note("private", place);
            }

            var people = PeopleIn($"{at} {text}").Where(it => it.Id != reader.Member).ToList();
            var isPrivate = text.Contains(Marker, StringComparison.Ordinal);
            if (declared is null && row.Contains(' ', StringComparison.Ordinal) && (people.Count > 0 || isPrivate))
            {
                Note("undeclared", place);
            }

            if (
                people.Exists(it => it.Hides && (reader.IsUnconfirmed || !it.OwnOfficers.Contains(reader.Member)))
                && !Admits(declared, reader)
            )
            {
                Note("withheld", place);
            }

            named.AddRange(people.Exists(static it => it.Hides) ? [place] : []);
        }

        Named += Math.Min(1, named.Count);
        if (named.Count > 0 && NeedsLook(declared, reader) && await LooksAsync(reader) == before)
        {
            Note("unaudited", named[0]);
        }

        void Note(string fault, string place) => _found.Add($"{row} {fault} {reader.Key} {place}");
    }

    // Who handles a request, or takes part in a meeting, is the route's own business: the matrix tests that.
    private static bool Admits(ShowsPeople? declared, Onlooker reader) =>
        declared is { HasOtherPurpose: true }
        && declared
            .Visibilities.Where(static it => it.Purpose != DisplayPurpose.Post)
            .SelectMany(static it => it.Readers)
            .Any(it =>
                it == reader.Is
                || it is SeenBy.Everybody or SeenBy.Handlers
                || (it == SeenBy.Participants && reader.Is == SeenBy.Everybody)
            );

    private static bool NeedsLook(ShowsPeople? declared, Onlooker reader) =>
        reader.Is is SeenBy.BranchOfficers or SeenBy.OfficersAbove or SeenBy.Finance
        && declared?.Visibilities.Any(static it =>
            it.Purpose is DisplayPurpose.Choice or DisplayPurpose.Dues or DisplayPurpose.Consent
        ) != false;

    private Task<long> LooksAsync(Onlooker reader) =>
        _database.First<long>(
            $"select coalesce(max(id), 0) from (select id, actor from audit order by id desc limit 50) latest where actor = {reader.Member}"
        );

    private List<Known> PeopleIn(string text)
    {
        var (found, lookup) = (new List<Known>(), _people.GetAlternateLookup<ReadOnlySpan<char>>());
        foreach (var length in _lengths)
        {
            for (var at = 0; at + length <= text.Length; at++)
            {
                // The id m-off is the beginning of another.
                var goesOn =
                    at + length < text.Length
                    && char.IsAsciiLetter(text[at + length])
                    && char.IsAsciiLetter(text[at + length - 1]);
                var isInWord = at > 0 && char.IsAsciiLetter(text[at - 1]) && char.IsAsciiLetter(text[at]);
                if (!goesOn && !isInWord && lookup.TryGetValue(text.AsSpan(at, length), out var person))
                {
                    found.Add(person);
                }
            }
        }

        return found;
    }

    [GeneratedRegex(@"\[\d+\]|(?<=\.)[a-z]-[\w-]+")]
    private static partial Regex Position();

    [GeneratedRegex(Marker + "[A-Z]")]
    private static partial Regex MarkerWord();

    private sealed record Known(string Id, bool Hides, HashSet<string> OwnOfficers);
}
