namespace Platform.Organisation;

/// <summary>Gives an entry about the time before Hub other days.</summary>
public sealed record CorrectPastEntry(
    string? RequestId,
    DateOnly? LastDay,
    [Text(DecisionRecord.MaxReasonLength, Lines = true)] string? Reason,
    DateOnly? FirstDay = null,
    DateOnly? NextDay = null,
    FieldValues? Was = null
) : IEdit;

/// <summary>
/// Corrects and withdraws what was entered about the time before Hub. That is for those who keep the roster of its branch,
/// and for a stay also of the person's branch today.
/// </summary>
public sealed class PastCorrections(
    CommandRunner commands,
    HubDatabase database,
    PastEntries entries,
    NodeArchive archive,
    HubCalendar calendar
) : IFeature
{
    public Task<Refusal?> Correct(Actor actor, string id, CorrectPastEntry request) =>
        commands.Run(actor.Member, request.RequestId, $"past-correct {id}", async now =>
        {
            if (
                await entries.Find(id) is not { Entry: var entry } stored
                || await KeptBranch(actor, stored) is not { } branch
            )
            {
                return CommonRefusals.NotFound;
            }

            var asStored = request with { FirstDay = entry.FirstDay, LastDay = entry.LastDay, NextDay = entry.NextDay };
            if (Edits.Merge(request, asStored, out var edit) is { } clash)
            {
                return clash;
            }

            var nextDay = entry.Kind == PastEntryKind.Stay ? edit.NextDay : null;
            if (PastService.CheckDays(edit.FirstDay, edit.LastDay, nextDay, calendar.DateOf(now)) is { } refusal)
            {
                return refusal;
            }

            var days = new PastStay(entry.Member, stored.Node, edit.FirstDay, edit.LastDay!.Value)
            {
                Id = id,
                NextDay = nextDay,
            };
            if (
                entry.Kind == PastEntryKind.Stay
                && await PastService.CheckStay(database, days, stored.EnteredOn) is { } unfit
            )
            {
                return unfit;
            }

            return Update(entry, days, now)
                .Then(Record(AmendmentKind.PastCorrected, actor, branch, entry, request.Reason, now));
        });

    public Task<Refusal?> Withdraw(Actor actor, string id, TakeStepBack request) =>
        commands.Run(actor.Member, request.RequestId, $"past-withdraw {id}", async now =>
        {
            if (
                await entries.Find(id) is not { Entry: var entry } stored
                || await KeptBranch(actor, stored) is not { } branch
            )
            {
                return CommonRefusals.NotFound;
            }

            Sql deletion = $"delete from {TableOf(entry)} where id = {id}";
            var removal = entry.Kind == PastEntryKind.Leaver ? PastRows.WithdrawLeavers($"c.id = {id}", now) : deletion;
            return new Changes()
                .Must(removal)
                .Then(Record(AmendmentKind.PastWithdrawn, actor, branch, entry, request.Reason, now));
        });

    private static Sql TableOf(PastEntry entry) =>
        entry.Kind == PastEntryKind.Stay ? (Sql)$"past_stay" : (Sql)$"past_post";

    private static Changes Update(PastEntry entry, PastStay days, DateTimeOffset now)
    {
        if (entry.Kind == PastEntryKind.Leaver)
        {
            return new Changes()
                .Must(
                    $"update roster_change set day = {days.LastDay}, changed_at = {now} where id = {entry.Id} and day = {entry.LastDay}"
                )
                .Must($"update member set arrived_on = {days.FirstDay} where id = {entry.Member}");
        }

        var changes = new Changes().Must(
            $"""
            update {TableOf(entry)} set since = {PastRows.StartOf(days.FirstDay)}, until = {PastRows.EndOf(
                days.LastDay
            )}
            where id = {entry.Id} and since = {PastRows.StartOf(entry.FirstDay)} and until = {PastRows.EndOf(
                entry.LastDay
            )}
            """
        );
        return entry.Kind == PastEntryKind.Post
            ? changes
            : changes.Must(
                $"update past_stay set next_at = {PastRows.StartOf(days.NextDay ?? days.LastDay.AddDays(1))} where id = {entry.Id}"
            );
    }

    private static Changes Record(
        AmendmentKind kind,
        Actor actor,
        string branch,
        PastEntry entry,
        string? reason,
        DateTimeOffset now
    )
    {
        var record = new DecisionRecord(kind, PastService.Subject(branch), entry.Place)
        {
            Was = $"{entry.FirstDay?.Text()} – {entry.LastDay.Text()}".Trim(),
            WasMember = entry.Member,
            Members = entry.Kind == PastEntryKind.Leaver ? [] : [entry.Member],
            Page = entry.Member,
        };
        return PastService.Changed(branch, entry.Member, now).Then(record.By(actor, reason, now));
    }

    /// <summary>The id of the branch by whose roster the officer may change it.</summary>
    private async Task<string?> KeptBranch(Actor actor, StoredPastEntry stored)
    {
        string[] nodes = stored.Entry.Kind == PastEntryKind.Stay ? [stored.Node, stored.Home] : [stored.Node];
        foreach (var id in nodes)
        {
            if (
                await archive.Open(actor, id) is { } place
                && DataRights.AuthorizeRolls(place.Reader, place.Node.Path) is null
            )
            {
                return place.Node.Kind == NodeKind.Group ? place.Node.Parent : id;
            }
        }

        return null;
    }
}
