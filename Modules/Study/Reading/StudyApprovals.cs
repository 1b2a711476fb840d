using Platform.Storage.Queries;

namespace Modules.Study;

/// <summary>The items that are waiting for a review, or for the second signature on an emergency release.</summary>
[PartOf(OptionalPart.Study)]
internal sealed class StudyApprovals(StudyService study) : IFeature, IApprovals
{
    async Task<IEnumerable<OpenRequest>> IApprovals.Requests(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        string[] own =
        [
            .. officer
                .Offices.Where(static o => StudyRules.Publishers.Contains(o.Role))
                .Select(static o => o.Node)
                .Distinct(),
        ];
        if (own.Length == 0)
        {
            return [];
        }

        string[] roles = [.. StudyRules.Publishers.Select(static role => role.ToString())];
        // It goes one level up if no officer is left to approve it, or if an emergency was not signed in time.
        Sql inReview = $"""
            i.stage = 'Review' and i.withdrawn_at is null and (i.node in {own} or (n.parent in {own} and not exists (
                select 1 from office o where o.node = i.node and o.role in {roles} and o.ended_at is null
                    and o.member <> coalesce(i.member, '')
                    and not exists (select 1 from study_review r where r.item = i.id and r.revision = i.revision
                        and r.member = o.member)
                    and not exists (select 1 from study_writer w where w.item = i.id and w.member = o.member))))
            order by i.edited_at limit {Paging.Max}
            """;
        Sql unsigned = $"""
            i.urgent_at is not null and i.signed_at is null
                and (i.node in {own} or (n.parent in {own} and i.urgent_at <= {now - StudyRules.SignWithin}))
            order by i.edited_at limit {Paging.Max}
            """;
        var requests = (await study.Items(unsigned, cancellation))
            .Select(static it => new OpenRequest(StudyService.SigningOf(it), LineOf(it)))
            .ToList();
        foreach (var item in await study.Items(inReview, cancellation))
        {
            requests.Add(new OpenRequest((await study.ReviewOf(item)).Approval, LineOf(item)));
        }

        return requests;

        static WorkItem LineOf(WorkingItem item) =>
            new(
                WorkItemKind.Study,
                item.Id,
                item.Title.Length > 0 ? item.Title : Prose.Lead(item.Body),
                item.UrgentAt ?? item.EditedAt,
                item.UrgentAt + StudyRules.SignWithin ?? item.DueAt
            )
            {
                Name = item.MemberName is { Length: > 0 } author ? new WorkItemName(author, item.Member) : null,
            };
    }
}
