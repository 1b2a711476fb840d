namespace Modules.Cases;

/// <summary>
/// Who learns of the steps that were taken in files, and how. Nobody learns of a step that they cannot read.
/// </summary>
internal static class CaseNews
{
    /// <summary>A word of the protocol. Id: the case.</summary>
    public const string Notice = "case";

    /// <summary>The statements of the files, their audit lines, and notices.</summary>
    public static Changes Commit(params CaseFile[] files)
    {
        var (changes, notices) = (new Changes(), new List<MemberNotice>());
        foreach (var file in files)
        {
            CaseEntry[] steps = [.. file.Entries.Skip(file.Stored.Entries.Length)];
            changes.Then(CaseStore.Write(file));
            Audit(changes, file, steps);
            notices.AddRange(NotifyParties(changes, file, steps));
        }

        // After an outage thousands of cases come to the same few officers, who are told once.
        notices.AddRange(
            files
                .SelectMany(static it => it.Officers.Concat(it.OfficersBefore))
                .DistinctBy(static it => (it.Member, it.Node))
                .Select(static it => new MemberNotice(it.Member, new Notice(NoticeKinds.Desk, it.Node)))
        );
        foreach (
            var (member, file) in files
                .SelectMany(file => Alerted(file).Select(member => (member, file)))
                .DistinctBy(static it => it.member)
        )
        {
            changes.May(Notification.Reply(member, file.Id, file.Now));
        }

        return changes.NotifyEach([.. notices]);
    }

    /// <summary>
    /// The subject of a line decides where it is kept. It is the desk and never the filer, whose own secretary would
    /// read it.
    /// </summary>
    private static void Audit(Changes changes, CaseFile file, CaseEntry[] steps)
    {
        foreach (var entry in steps.Where(it => file.Terms.Roles is not [] && it.Step != CaseStep.Write))
        {
            var action = entry.Step switch
            {
                CaseStep.File => CaseActions.File,
                CaseStep.Answer => CaseActions.Answer,
                CaseStep.Late => CaseActions.Late,
                _ => CaseActions.Step,
            };
            changes.Audit(action, file.Row.Node, $"{file.Id} {file.Row.Kind} {entry.Step}");
        }
    }

    /// <summary>Adds the lines of the parties' inboxes, and answers the notices for their open pages.</summary>
    private static List<MemberNotice> NotifyParties(Changes changes, CaseFile file, CaseEntry[] steps)
    {
        var notices = new List<MemberNotice>();
        foreach (var party in file.Parties.Where(static it => it.Member is not null && it.Role != PartyRole.Barred))
        {
            CaseEntry[] read = [.. steps.Where(it => CaseFile.IsFor(party, it))];
            // A step of the desk's own may still change who has the case, or how its parts stand.
            if (read.Length > 0 || file.Row != file.Stored.Row || !file.Parties.SequenceEqual(file.Stored.Parties))
            {
                notices.Add(new MemberNotice(party.Member!, new Notice(Notice, file.Id)));
            }

            if (
                party.Member != file.By.Actor?.Member
                && read.Any(static it =>
                    it.Step
                        is not (CaseStep.Take or CaseStep.Release or CaseStep.Resume or CaseStep.Late or CaseStep.Close)
                )
            )
            {
                changes.May(Notification.Reply(party.Member!, file.Id, file.Now));
            }
        }

        return notices;
    }

    /// <summary>
    /// Officers whose phone may ring: the level above when a case comes up to it, and who has a case when a party acts
    /// in it.
    /// </summary>
    private static IEnumerable<string> Alerted(CaseFile file) =>
        file.Row.LateAt is not null && file.Stored.Row.LateAt is null
            ? file.OfficersAbove.Take(1).Select(static it => it.Member)
        : file.Me is not null && file.Row.State != CaseState.Closed && file.Handler is { } handler ? [handler.Member]
        : [];
}
