using System.Text.Json;

namespace Modules.Dues;

/// <summary>The policy carries the next version number.</summary>
internal sealed record SetDuesPolicy(string? RequestId, DuesPolicy? Policy);

internal sealed record SetExchangeRate(
    string? RequestId,
    string? Currency,
    DateOnly? Month,
    long? Millionths,
    FieldValues? Was = null
) : IEdit;

internal sealed record DuesPoliciesView(
    IReadOnlyList<DuesPolicy> Policies,
    IReadOnlyList<ExchangeRate> Rates,
    bool MaySet
);

/// <summary>The root's secretary sets policies, always from a coming month, and enters exchange rates.</summary>
internal sealed class DuesPolicies(CommandRunner commands, BooksDirectory directory, HubCalendar calendar) : IFeature
{
    public async Task<DuesPoliciesView> Read(Actor actor)
    {
        var map = await directory.Map();
        return new DuesPoliciesView(map.Policies, map.Rates, await AuthorizeSet(actor) is null);
    }

    public async Task<Refusal?> Set(Actor actor, SetDuesPolicy request) =>
        await AuthorizeSet(actor)
        ?? await commands.Run(actor.Member, request.RequestId, $"dues policy {request.Policy?.Version}", async now =>
        {
            var policy = request.Policy is { } it
                ? it with
                {
                    Since = it.Since.FirstOfMonth(),
                    Source = Texts.Required(() => it.Source) ?? "",
                }
                : null;
            var before = (await directory.Map()).Policies;
            return policy
                    is not {
                        Source.Length: > 0,
                        FarmerFen: >= 20 and <= 100,
                        LeastFen: >= 1 and <= 100,
                        RemitPercent: >= 0 and <= 100,
                        ReportMonth: >= 1 and <= 12,
                        BaseYears: >= 1 and <= 30,
                        VoucherYears: >= 10 and <= 100,
                    }
                || policy.Since <= calendar.DateOf(now)
                    ? DuesRefusals.Policy
                : !AccountRule.AreValid(policy.Accounts ?? [], before[^1].Accounts ?? []) ? FundsRefusals.Accounts
                : policy.Version != before.Count ? FundsRefusals.State
                : new Changes()
                    .Must(
                        $"insert into dues_policy (version, body) values ({policy.Version}, {JsonSerializer.Serialize(policy)})"
                    )
                    .Must(Billing.Again(calendar.DateOf(now).FirstOfMonth()))
                    .Audit(DuesActions.Policy, "", $"{policy.Version}");
        });

    public async Task<Refusal?> SetRate(Actor actor, SetExchangeRate request) =>
        await AuthorizeSet(actor)
        ?? await commands.Run(
            actor.Member,
            request.RequestId,
            $"rate {request.Month:O} {request.Millionths}",
            async now =>
            {
                var stored = (await directory.Map()).Rates.FirstOrDefault(it =>
                    it.Currency == request.Currency && it.Month == request.Month?.FirstOfMonth()
                );
                if (Edits.Merge(request, request with { Millionths = stored?.Millionths }, out var edit) is { } clash)
                {
                    return clash;
                }

                return
                    edit
                        is not {
                            Month: { Year: >= 2000 } month,
                            Millionths: > 0 and <= 1_000_000_000,
                            Currency: not Money.Currency
                        }
                    || !Pricing.IsCurrency(request.Currency)
                    || month > calendar.DateOf(now).EndOfMonth(1)
                    ? DuesRefusals.Rate
                    : new Changes()
                        .Must(
                            $"""
                            insert into dues_rate (currency, month, millionths, at)
                                values ({request.Currency}, {month.FirstOfMonth()}, {edit.Millionths}, {now})
                            on conflict (currency, month) do update set millionths = excluded.millionths
                            where dues_rate.millionths = {stored?.Millionths ?? 0}
                            """
                        )
                        .Must(Billing.Again(month.FirstOfMonth()))
                        .Audit(DuesActions.Policy, "", request.Currency!);
            }
        );

    private async Task<Refusal?> AuthorizeSet(Actor actor) =>
        await directory.RightsOf(actor) is { Locked: true } rights ? rights.Denied : Rights.AuthorizePolicy(actor);
}
