namespace Platform.Organisation;

/// <summary>A roster on which somebody stood and no longer stands.</summary>
/// <param name="Path">Where that node stands today.</param>
/// <param name="Why">An <see cref="EndReason"/>, <c>Merge</c> for a duplicate or <see cref="BeforeHub"/>; null where they were moved in Hub.</param>
[method: ExplicitConstructor]
public sealed record EarlierHome(string Member, string Path, DateTimeOffset Until, string? Why)
{
    public const string BeforeHub = nameof(PastStay);
}

/// <summary>A branch or committee that has gone into another, or has another name now.</summary>
[method: ExplicitConstructor]
public sealed record MergedNode(string Parent, string Name, string Path, string SuccessorName);

/// <summary>Recognises the people of an old roster who have since left, died, moved or been merged, so that none comes back.</summary>
internal sealed class RosterLeavers(StoredRoster stored, RosterOptions options, RosterTree tree, TableReading reading)
{
    private readonly ILookup<string, (RosterPerson Person, EarlierHome Home)> _byName = stored
        .People.Join(
            stored.EarlierHomes.Where(it =>
                options.Actor is not { } actor || DataRights.AuthorizeRolls(actor, it.Path) is null
            ),
            static it => it.Actor.Member,
            static it => it.Member,
            static (person, home) => (person, home)
        )
        .ToLookup(static it => RosterMatches.Key(it.person.Actor.Name));

    /// <summary>True where the line is such a person's. The preview then names them.</summary>
    /// <param name="onlySure">Only if the phone, 工号 or 登记号码 says so.</param>
    public bool LeavesOut(ListedPerson line, bool onlySure = false)
    {
        if (_byName.Count == 0)
        {
            return false;
        }

        foreach (
            var (person, home) in _byName[RosterMatches.Key(line.Name)].Where(it => !line.IsHomeOf(it.Person.Actor))
        )
        {
            if (IsSure(person, line) || (!onlySure && IsLikely(person, home, line)))
            {
                reading.Note(
                    "left-since",
                    "{n} 人已经离开，不再导入。回来了的请办理转入，或撤回离开；同名的另一个人，请写上其转入日期",
                    "People who have left since, and are not imported. A return takes a transfer or an undo; for a namesake, give their 转入日期: {n}",
                    $"{line.Name}：{WordFor(home)}"
                );
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// The record that a merge keeps may have got its duplicate's phone. A line that fits the duplicate and contradicts that
    /// record is still the duplicate's.
    /// </summary>
    public bool LeavesOutAsDuplicateOf(RosterPerson kept, ListedPerson line) =>
        RosterMatches.Compare(kept, line).Different > 0
        && _byName[RosterMatches.Key(line.Name)]
            .Any(it =>
                it.Home.Why == nameof(RosterChangeKind.Merge) && RosterMatches.Compare(it.Person, line) is (> 0, 0)
            )
        && LeavesOut(line);

    private static bool IsSure(RosterPerson person, ListedPerson line) =>
        RosterMatches.SharesPhoneOrStaffNumber(person, line)
        || (
            RegistrationNumber.Parse(line.Number, out var number) is null
            && person.Number.StartsWith(number, StringComparison.Ordinal)
        );

    // People change their phones. A branch that the file would found may be theirs under an earlier name, unless they
    // were transferred out: then it may as well be the one that they went to.
    private bool IsLikely(RosterPerson person, EarlierHome home, ListedPerson line) =>
        line.Number.Length == 0
        && !(line.Arrived?.Last >= HubCalendar.Usual.DateOf(home.Until))
        && !RosterMatches.IsDoubtful(person, line)
        && (person.StaffNumber is null || line.StaffNumber is null)
        && (
            home.Path.StartsWith(line.Branch.Path, StringComparison.Ordinal)
            || (
                tree.IsAdded(line.Branch)
                && home.Why is not (null or EarlierHome.BeforeHub or nameof(EndReason.TransferredOut))
                && RosterMatches.Compare(person, line) is (var same, 0)
                && (same > 0 || TreeRules.IsWithin(home.Path, NodePaths.Above(line.Branch.Path) ?? line.Branch.Path))
            )
        );

    private static string WordFor(EarlierHome home) =>
        Enum.TryParse<EndReason>(home.Why, out var reason) ? reason.Word()
        : home.Why is null or EarlierHome.BeforeHub ? "已转到别的组织"
        : "重复的记录，已合并";
}
