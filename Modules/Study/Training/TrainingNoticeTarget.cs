namespace Modules.Study;

/// <summary>News of a class, a certificate or a visit.</summary>
[PartOf(OptionalPart.Training)]
internal sealed class TrainingNoticeTarget : IFeature, INoticeTarget
{
    internal const string Kind = "training";

    public IEnumerable<NoticeCondition> Conditions => [new(Kind, static _ => TrainingWaits)];

    private static Sql TrainingWaits =>
        $"""
            exists (select 1 from training_notice n where n.member = i.member and n.at = i.at and (n.kind <> 'Offered'
                or (exists (select 1 from training_class c where c.id = n.subject and c.state = 'Open')
                    and not exists (select 1 from training_enrolment e where e.class = n.subject
                        and e.member = i.member))))
            """;
}
