using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>What Hub knows about the people of a past meeting's day, in the words of a preview.</summary>
/// <param name="expected">On that day.</param>
/// <param name="known">Everybody whom the branch has had, by id. A name that the reader may not see is withheld.</param>
/// <param name="isInferred">The day lies before Hub, and its year's people are not confirmed.</param>
internal sealed class MeetingDay(
    IReadOnlyList<RosterLine> expected,
    IReadOnlyDictionary<string, KnownPerson> known,
    bool isInferred
)
{
    private const int MaxNames = 20;

    public bool IsInferred => isInferred;

    public string Names(IEnumerable<RosterLine> people) =>
        List(people.Select(it => known.TryGetValue(it.Member, out var person) ? person.Shown : it.Name));

    /// <summary>Says whom Hub expects, so that the reader sees who is missing or too many.</summary>
    public (string Zh, string En) Differs(int stated)
    {
        var ids = expected.Select(static it => it.Member).ToHashSet();
        string[] others =
        [
            .. known.Where(it => it.Value.IsPartyMember && !ids.Contains(it.Key)).Select(static it => it.Value.Shown),
        ];
        var (zh, en) =
            stated > ids.Count && others.Length > 0
                ? ($"。那一天不算应到的有：{List(others)}", $". Not expected on that day: {List(others)}")
                : ("", "");
        return (
            $"表格写应到 {stated} 人，名册上那一天是 {ids.Count} 人：{Names(expected)}{zh}。请补登谁来了、谁走了，再重新检查",
            $"the table expects {stated}, but the roster of that day has {ids.Count}: {Names(expected)}{en}. Enter who came and who left, and check again"
        );
    }

    private static string List(IEnumerable<string> names) =>
        names.ToList() switch
        {
            [] => "—",
            { Count: > MaxNames } all => $"{string.Join('、', all.Take(MaxNames))} +{all.Count - MaxNames}",
            var all => string.Join('、', all),
        };
}

internal sealed record KnownPerson(string Name, string Shown, bool IsPartyMember);
