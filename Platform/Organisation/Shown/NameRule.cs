namespace Platform.Organisation;

/// <summary>Somebody in a list.</summary>
/// <param name="At">The path of the roster that the line is from; null for where they stand today.</param>
public readonly record struct Listed(string Member, string? At = null);

/// <summary>
/// Applies <see cref="Privacy"/> to stored choices. Answers get it through <see cref="ShownPeople"/>; commands, and routes about
/// one person, ask it directly.
/// </summary>
public sealed class NameRule(HubDatabase database) : IFeature
{
    public async Task<bool> Shows(Actor actor, string member) =>
        (await Withheld(new ListReader(actor), [member])).Count == 0;

    /// <summary>The ids of those whom the reader may not see by name.</summary>
    public async Task<HashSet<string>> Withheld(ListReader reader, IEnumerable<string> members) =>
        [.. (await Withheld(reader, members.Select(static it => new Listed(it)))).Select(static it => it.Member)];

    /// <summary>Everybody who has chosen to hide, and whom the reader may not see by name.</summary>
    public async Task<HashSet<string>> WithheldAnywhere(Actor reader) =>
        await Withheld(
            new ListReader(reader),
            await database.Query<string>(
                $"select member from privacy where audience <> 'Members' union select member from privacy_conflict"
            )
        );

    public async Task<HashSet<Listed>> Withheld(ListReader reader, IEnumerable<Listed> people)
    {
        Listed[] others = [.. people.Where(it => it.Member != reader.Actor.Member).Distinct()];
        if (others is [] || reader.HasOtherPurpose || (reader.KeepsList && !await IsInDoubt(reader.Actor)))
        {
            return [];
        }

        var known = await Read([.. others.Select(static it => it.Member).Distinct()]);
        var isInDoubt = known.Values.Any(static it => it.HasChosen) && await IsInDoubt(reader.Actor);
        var viewer = reader.Viewer;
        return [.. others.Where(it => known.TryGetValue(it.Member, out var person) && !IsShown(it, person))];

        bool IsShown(Listed line, Person person) =>
            !(isInDoubt && person.HasChosen)
            && (
                reader.KeepsList
                || Privacy.Shows(
                    viewer,
                    new Subject(line.Member, line.At ?? reader.RosterOf(person.Home)),
                    person.Settings
                )
            );
    }

    // Whoever reset an officer's account may be the one from whom a member hides.
    private async Task<bool> IsInDoubt(Actor actor) =>
        actor.Offices.Length > 0
        && await database.First<bool>(
            $"select case when {IdentityLock.AwaitsConfirmation($"{actor.Member}")} then 1 else 0 end"
        );

    private async Task<Dictionary<string, Person>> Read(string[] ids)
    {
        var rows = await database.Query<PersonRow>(
            $"""
            select m.id as member, n.path, n.kind, coalesce(p.audience, 'Members') as audience, c.name as conflict
            from member m join node n on n.id = m.node left join privacy p on p.member = m.id
                left join privacy_conflict c on c.member = p.member
            where m.id in {ids}
            """
        );
        return rows.GroupBy(static it => it.Member).ToDictionary(static it => it.Key, static it => PersonOf([.. it]));
    }

    private static Person PersonOf(PersonRow[] rows) =>
        new(
            rows[0].Path,
            new PrivacySettings(rows[0].Audience, [.. rows.Select(static it => it.Conflict).OfType<string>()])
            {
                BranchOfGroup = rows[0].Kind == NodeKind.Group ? NodePaths.Above(rows[0].Path) : null,
            }
        );

    private sealed record Person(string Home, PrivacySettings Settings)
    {
        public bool HasChosen => Settings is not { Audience: Audience.Members, Conflicts: [] };
    }

    [method: ExplicitConstructor]
    private sealed record PersonRow(string Member, string Path, NodeKind Kind, Audience Audience, string? Conflict);
}
