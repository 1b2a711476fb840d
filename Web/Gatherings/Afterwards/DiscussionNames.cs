using Grains.Gatherings;
using Grains.Organisation;
using Storage;
using Web.Organisation;

namespace Web.Gatherings;

/// <summary>Gives a person of a discussion the name that is to be shown.</summary>
public delegate NamedPerson Naming(NamedPerson person);

/// <summary>The names of a discussion as one reader gets them.</summary>
/// <param name="OnPage">Without id and name where the roster withholds them from this reader.</param>
/// <param name="InFile">In words, and told from the namesakes on the roster.</param>
public sealed record ShownNames(Naming OnPage, Naming InFile);

/// <summary>Names who signed an opinion, replied, answered, is quoted or owns a promise by the rules of the meeting's roster.</summary>
public sealed class DiscussionNames(HubDatabase database, GatheringRosterReader rosters, NamesakeHints namesakes)
    : IFeature
{
    private static readonly NamedPerson Nobody = new("", "");

    /// <param name="named">Makes the answer, with each person in it passed through its argument.</param>
    public async Task<T> OnPage<T>(Entrance entrance, Func<Naming, T> named) =>
        named(Withhold(await Withheld(entrance, PeopleIn(named))));

    /// <inheritdoc cref="OnPage"/>
    public async Task<ShownNames> Of<T>(Entrance entrance, Func<Naming, T> named)
    {
        var people = PeopleIn(named);
        var onRoster =
            people.Count == 0
                ? []
                : await database.Query<(string Member, string Name)>(
                    $"""
                    select member, name from roster_line
                    where gathering = {entrance.Id} and name in {people.Values.Distinct().ToArray()}
                    """
                );
        foreach (var (member, name) in onRoster)
        {
            people.TryAdd(member, name);
        }

        var withheld = await Withheld(entrance, people);
        var hints = await namesakes.For(
            entrance.Actor,
            entrance.Gathering.Charter.NodePath,
            people.Where(it => !withheld.Contains(it.Key)).Select(static it => (it.Key, it.Value))
        );
        return new ShownNames(Withhold(withheld), it =>
            it.Name.Length == 0 || withheld.Contains(it.Member)
                ? Nobody with
                {
                    Name = RollTable.Withheld,
                }
                : it with
                {
                    Name = NamesakeHint.Name(it.Name, hints.GetValueOrDefault(it.Member)),
                }
        );
    }

    private static Naming Withhold(IReadOnlySet<string> members) => it => members.Contains(it.Member) ? Nobody : it;

    private static Dictionary<string, string> PeopleIn<T>(Func<Naming, T> named)
    {
        var people = new Dictionary<string, string>();
        named(it =>
        {
            people[it.Member] = it.Name;
            return it;
        });
        return people;
    }

    /// <summary>The people of one meeting know each other's names.</summary>
    private async Task<IReadOnlySet<string>> Withheld(Entrance entrance, Dictionary<string, string> people) =>
        entrance.Officer && people.Count > 0
            ? await rosters.Withheld([.. people.Keys], entrance, default)
            : new HashSet<string>();
}

/// <summary>Every place of a discussion that holds a person.</summary>
internal static class NamedInDiscussion
{
    public static Discussion Named(this Discussion it, Naming name) =>
        it with
        {
            Rounds = Array.ConvertAll(it.Rounds, round => round.Named(name)),
            Questions = Array.ConvertAll(it.Questions, question => question.Named(name)),
        };

    public static RoundView Named(this RoundView it, Naming name) =>
        it with
        {
            Opinions = Array.ConvertAll(it.Opinions, opinion => opinion.Named(name)),
        };

    public static OpinionView Named(this OpinionView it, Naming name) =>
        it with
        {
            Author = it.Author?.Named(name),
            Reply = it.Reply?.Named(name),
            Merged = Array.ConvertAll(it.Merged, merged => merged.Named(name)),
        };

    public static FoundOpinion Named(this FoundOpinion it, Naming name) =>
        new(it.Opinion.Named(name), it.MergedInto?.Named(name));

    public static RecordedQuestion Named(this RecordedQuestion it, Naming name) =>
        it with
        {
            AnsweredBy = it.AnsweredBy?.Named(name),
        };

    public static DiscussionView Named(this DiscussionView it, Naming name) =>
        it with
        {
            Discussion = it.Discussion?.Named(name),
            Quotes = it.Quotes.Named(name),
            Promises = Array.ConvertAll(it.Promises, promise => promise with { Reply = promise.Reply.Named(name) }),
        };

    public static MinutesQuote[] Named(this MinutesQuote[] quotes, Naming name) =>
        Array.ConvertAll(quotes, it => it with { Name = NameOf(it.Author, it.Name, name) });

    public static TopPost[] Named(this TopPost[] posts, Naming name) =>
        Array.ConvertAll(posts, it => it with { AuthorName = NameOf(it.Author, it.AuthorName, name) });

    private static string NameOf(string? author, string written, Naming name) =>
        author is null ? written : name(new NamedPerson(author, written)).Name;

    private static OpinionReply Named(this OpinionReply it, Naming name) =>
        it with
        {
            By = name(it.By),
            Owner = it.Owner?.Named(name),
        };

    private static NamedPerson Named(this NamedPerson it, Naming name) => name(it);
}
