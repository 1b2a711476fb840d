namespace Modules.Dues;

/// <summary>Money that is on its way has to arrive before dues stop asking the providers about it.</summary>
internal sealed class OpenPayments : IFeature, IPartGuard
{
    public OptionalPart Part => OptionalPart.Dues;

    public Sql IsBusy =>
        $"""
            exists (select 1 from dues_order where state in ('Open', 'Unmatched'))
            or exists (select 1 from dues_refund where done_at is null)
            """;

    public Refusal Refusal => DuesRefusals.UnderWay;
}
