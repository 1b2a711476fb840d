namespace Platform.Organisation;

/// <summary>The request to set up a second factor.</summary>
public sealed class FactorNoticeTarget : IFeature, INoticeTarget
{
    internal const string Kind = "factor";

    public IEnumerable<NoticeCondition> Conditions => [new(Kind, static _ => FactorIsMissing)];

    private static Sql FactorIsMissing =>
        $"exists (select 1 from factor_duty d where d.member = i.member) and not {SecondFactors.Has($"i.member")}";
}
