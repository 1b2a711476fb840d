using Grains.Organisation;
using Storage;

namespace Grains.Study;

/// <summary>Who organises training, and who it is for.</summary>
internal static class TrainingRights
{
    public static readonly Role[] Roles = [Role.Secretary, Role.Deputy, Role.Organisation, Role.Publicity];

    /// <summary>Posts that organise training. Virtual branches and life groups hold no classes.</summary>
    public static IEnumerable<Office> Posts(Actor by) => by.Offices.Where(static it =>
        Roles.Contains(it.Role) && !OutsideTree.IsOutside(it.Path));

    public static bool Organises(Actor by, string path) => Posts(by).Any(it => path.StartsWith(it.Path, StringComparison.Ordinal));

    public static bool HasPostAt(Actor by, string node) => Posts(by).Any(it => it.Node == node);

    /// <summary>People who sign up give their name to the organiser. Officers further up see it only if the person's privacy settings allow.</summary>
    public static bool SeesName(Actor by, string organiser, Subject person, IReadOnlyDictionary<string, PrivacySettings> settings) =>
        HasPostAt(by, organiser) || Privacy.Shows(by, person, settings.GetValueOrDefault(person.Member, PrivacySettings.Default));

    /// <summary>Whether the class <c>c</c> is meant for this person.</summary>
    public static Sql IsFor(Actor by)
    {
        var isInsider = by.Category is not (Category.SeatHolder or Category.Guest);
        var isHead = by.Category == Category.SeatHolder || by.Memberships.Any(static it => it.Kind == MembershipKind.Seat);
        return $"(c.node in ({Lines(by)}) and ({isInsider} = 1 or ({isHead} = 1 and c.open_to_heads = 1)))";
    }

    /// <summary>The nodes where the person takes part or holds a post, and all above them.</summary>
    public static Sql Lines(Actor by) => Lines(
        [by.Node, .. by.Memberships.Where(static it => it.Kind is MembershipKind.Card or MembershipKind.Seat).Select(static it => it.Node), .. Posts(by).Select(static it => it.Node)]);

    /// <summary>These nodes and all above them, on the territorial and the sector line.</summary>
    public static Sql Lines(string[] nodes) => $"""
        with recursive up (id, sector) as (
            select n.id, line.sector from node n cross join (select 0 as sector union all select 1) line where n.id in {nodes}
            union
            select p.id, up.sector from up join node n on n.id = up.id
            join node p on p.id = case when up.sector = 1 then coalesce(n.sector_parent, n.parent) else n.parent end)
        select id from up
        """;
}
