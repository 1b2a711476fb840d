using Storage;

namespace Grains.Organisation;

/// <summary>Gives a running post its real start and length, such as one that came with a roster.</summary>
public sealed record CorrectTerm(
    string? RequestId,
    string? Member,
    Role? Role,
    DateOnly? BeganOn,
    int Years,
    string? Reason = null
);

/// <summary>Corrects the dates of a term. It changes nothing about what the holder could do or read before.</summary>
public sealed class TermCorrections(
    CommandRunner commands,
    IOrganisationStore organisation,
    OfficeService offices,
    HubCalendar calendar
) : IFeature
{
    public Task<Refusal?> Correct(Actor by, string id, CorrectTerm asked) =>
        commands.Run(by.Member, asked.RequestId, $"{id}/{asked.Role}/{asked.Member}/term", async now =>
        {
            if (asked is not { Role: { } role, BeganOn: { } began, Member: { } member })
            {
                return Rulebook.Invalid;
            }

            if (await organisation.Node(id, default) is not { } node || !OfficeRules.IsThere(by, node))
            {
                return Rulebook.NotFound;
            }

            var post = (await offices.Running(id, now)).FirstOrDefault(it => it.Member == member && it.Role == role);
            var refusal = Rights.AskAppoint(by, role, node.Kind, node.Path)
                ?? (
                    !OfficeRules.Has(node.Kind, role) ? OfficeRefusals.Role
                    : post is null ? OfficeRefusals.Ended
                    : post.Elected ? OfficeRefusals.TermElected
                    : asked.Years is < OfficeService.YearsLeast or > OfficeService.YearsMost ? OfficeRefusals.Term
                    : OfficeRules.AskStart(began, asked.Years, calendar.DateOf(now))
                );
            if (refusal is not null)
            {
                return refusal;
            }

            if (GiveReason.Clean(asked.Reason, required: false) is not { } reason)
            {
                return RemedyRefusals.Reason;
            }

            var record = new DecisionRecord(AmendmentKind.Term, Subject(id), post!.Name)
            {
                Was = DatesOf(post),
                Word = $"{role}",
                Members = [member],
                Page = id,
            };
            var until = calendar.At(began.AddYears(asked.Years), TimeOnly.MinValue);
            return OfficeService
                .Change(OfficeActions.Term, id, member, role)
                .Must(
                    $"""
                    update office set began_on = {began}, until = {until}
                    where member = {member} and node = {id} and role = {role} and since = {post.Since}
                        and ended_at is null
                    """
                )
                .Then(record.Store(by, reason, now));
        });

    /// <summary>What the corrected terms of a node are listed under.</summary>
    public static string Subject(string node) => $"{node}/terms";

    private string DatesOf(OfficeLine post)
    {
        var began = post.BeganOn ?? calendar.DateOf(post.Since.Moment());
        return post.Until is { } until
            ? $"{began.Text()} – {calendar.DateOf(until.Moment()).Text()}"
            : $"{began.Text()} –";
    }
}
