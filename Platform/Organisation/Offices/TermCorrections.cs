namespace Platform.Organisation;

/// <summary>Gives a running post its real start and length, such as one that came with a roster.</summary>
public sealed record CorrectTerm(
    string? RequestId,
    string? Member,
    Role? Role,
    DateOnly? BeganOn,
    int Years,
    [Text(200)] string? Reason = null,
    FieldValues? Was = null
) : IEdit;

/// <summary>Corrects the dates of a term. It changes nothing about what the holder could do or read before.</summary>
public sealed class TermCorrections(
    CommandRunner commands,
    IOrganisationStore organisation,
    OfficeService offices,
    HubCalendar calendar
) : IFeature
{
    public Task<Refusal?> Correct(Actor actor, string id, CorrectTerm request) =>
        commands.Run(actor.Member, request.RequestId, $"{id}/{request.Role}/{request.Member}/term", async now =>
        {
            if (request is not { Role: { } role, BeganOn: not null, Member: { } member })
            {
                return CommonRefusals.Invalid;
            }

            if (await organisation.Node(id, default) is not { } node || !OfficeRules.IsThere(actor, node))
            {
                return CommonRefusals.NotFound;
            }

            var post = (await offices.Running(id, now)).FirstOrDefault(it => it.Member == member && it.Role == role);
            var refusal = Rights.AuthorizeAppoint(actor, role, node.Kind, node.Path)
                ?? (
                    !OfficeRules.Has(node.Kind, role) ? OfficeRefusals.Role
                    : post is null ? OfficeRefusals.Ended
                    : post.Elected ? OfficeRefusals.TermElected
                    : null
                );
            if (refusal is not null)
            {
                return refusal;
            }

            var start = StartOf(post!);
            var years = post!.Until is { } end ? calendar.DateOf(end.Moment()).Year - start.Year : 0;
            if (Edits.Merge(request, request with { BeganOn = start, Years = years }, out var edit) is { } clash)
            {
                return clash;
            }

            var began = edit.BeganOn!.Value;
            var unfit = edit.Years is < OfficeService.MinYears or > OfficeService.MaxYears
                ? OfficeRefusals.Term
                : OfficeRules.ValidateStart(began, edit.Years, calendar.DateOf(now));
            if (unfit is not null)
            {
                return unfit;
            }

            if (Texts.Optional(() => request.Reason) is not { } reason)
            {
                return RemedyRefusals.Reason;
            }

            var record = new DecisionRecord(AmendmentKind.Term, Subject(id), post.Name)
            {
                Was = DatesOf(post),
                Word = $"{role}",
                Members = [member],
                Page = id,
            };
            var until = calendar.At(began.AddYears(edit.Years), TimeOnly.MinValue);
            return OfficeService
                .Change(OfficeActions.Term, id, member, role)
                .Must(
                    $"""
                    update office set began_on = {began}, until = {until}
                    where member = {member} and node = {id} and role = {role} and since = {post.Since}
                        and ended_at is null and coalesce(began_on, {start}) = {start}
                        and coalesce(until, 0) = {post.Until ?? 0}
                    """
                )
                .Then(record.Store(actor, reason, now));
        });

    /// <summary>What the corrected terms of a node are listed under.</summary>
    public static string Subject(string node) => $"{node}/terms";

    private DateOnly StartOf(OfficeLine post) => post.BeganOn ?? calendar.DateOf(post.Since.Moment());

    private string DatesOf(OfficeLine post)
    {
        var began = StartOf(post);
        return post.Until is { } until
            ? $"{began.Text()} – {calendar.DateOf(until.Moment()).Text()}"
            : $"{began.Text()} –";
    }
}
