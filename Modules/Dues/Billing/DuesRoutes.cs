using Grains.Dues;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Web.Core;

namespace Web.Dues;

/// <summary>A member's own dues, a relative's link, and the officers' desk.</summary>
[Tags("Dues")]
[PartOf(OptionalPart.Dues)]
[OpenToUnconfirmed]
public sealed class DuesRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapGet("/me/dues", async (Acting by, DuesService dues) => Answers.Ok(await dues.Own(by)))
            .Shows(Shown.Office);
        api.MapGet("/me/dues/price", async (DateOnly? month, Acting by, DuesService dues) =>
                Answers.Ok(await dues.Price(by, month))
            )
            .Shows(Shown.Office);
        api.MapPost("/me/dues/orders", async (PayDues asked, Acting by, DuesService dues, HttpContext context) =>
            Answers.Either(await dues.Pay(by, asked, AddressOf(context), context.Request.Headers.Origin.ToString()))
        );
        api.MapPost("/me/dues/check", async (Acting by, Orders orders, DuesService dues) =>
            {
                await orders.Check(by.Actor.Member);
                return Answers.Ok(await dues.Own(by));
            })
            .Shows(Shown.Dues);
        api.MapGet("/me/dues/receipts/{id}", async (string id, Acting by, DuesService dues) =>
                Answers.Found(await dues.Receipt(by, id))
            )
            .AlwaysOn();
        api.MapPost("/me/dues/requests", async (AskDues asked, Acting by, DuesRequests requests) =>
            Answers.Done(await requests.Ask(by, asked))
        );
        api.MapPost("/me/dues/link", async (MakePayLink asked, Acting by, DuesService dues) =>
            Answers.Either(await dues.MakeLink(by, asked))
        );

        // The token travels in the body, so that no log of addresses holds it.
        api.MapPost("/dues/link", async (UsePayLink asked, DuesService dues) =>
                Answers.Either(await dues.OpenLink(asked))
            )
            .AllowAnonymous();
        api.MapPost("/dues/link/orders", async (UsePayLink asked, DuesService dues, HttpContext context) =>
                Answers.Either(
                    await dues.PayByLink(asked, AddressOf(context), context.Request.Headers.Origin.ToString())
                )
            )
            .AllowAnonymous();
        api.MapPost("/dues/orders/{id}/check", async (string id, Orders orders) =>
                Answers.Found(await orders.Progress(id))
            )
            .AllowAnonymous();

        api.MapGet("/nodes/{id}/dues", async (string id, DateOnly? month, Acting by, DuesDesk desk) =>
                Answers.Found(await desk.Read(by, id, month))
            )
            .Shows(Shown.Dues);
        api.MapGet("/nodes/{id}/dues/payers", Payers).Shows(Shown.Dues, DuesActions.PayersLook);
        api.MapPost("/members/{id}/dues/look", async (string id, Acting by, DuesService dues) =>
                Answers.Either(await dues.Look(by, id))
            )
            .Shows(Shown.Dues);
        api.MapPost("/books/{id}/gifts", async (string id, Acting by, DuesService dues) =>
            Answers.Either(await dues.LookAtGifts(by, id))
        );
        api.MapPost("/members/{id}/dues/cash", async (string id, TakeCash asked, Acting by, DuesService dues) =>
            Answers.Done(await dues.TakeCash(by, id, asked))
        );
        api.MapPost("/members/{id}/dues/base", async (string id, EnterBase asked, Acting by, BaseService bases) =>
            Answers.Done(await bases.Enter(by, id, asked))
        );
        api.MapPost("/dues/requests/{id}", async (string id, DecideDues asked, Acting by, DuesRequests requests) =>
                Answers.Done(await requests.Decide(by, id, asked))
            )
            .AlwaysOn();
        api.MapPost("/dues/requests/{id}/end", async (string id, EndDuesGrant asked, Acting by, DuesGrants grants) =>
            Answers.Done(await grants.End(by, id, asked))
        );
        api.MapGet("/identity-checks", async (Acting by, IdentityChecks checks, CancellationToken cancellation) =>
                Answers.Ok(await checks.For(by, cancellation))
            )
            .Shows(Shown.Request)
            .AlwaysOn();
        api.MapPost("/identity-checks", async (ConfirmIdentities asked, Acting by, DuesRequests requests) =>
                Answers.Done(await requests.Confirm(by, asked))
            )
            .AlwaysOn();
        api.MapPost("/dues/refunds/{id}/retry", async (string id, Acting by, Refunds refunds) =>
            Answers.Done(await refunds.Retry(by, id))
        );

        api.MapGet("/dues/policies", async (Acting by, DuesPolicies policies) => Answers.Ok(await policies.Read(by)));
        api.MapPost("/dues/policies", async (SetDuesPolicy asked, Acting by, DuesPolicies policies) =>
            Answers.Done(await policies.Set(by, asked))
        );
        api.MapPost("/dues/rates", async (SetExchangeRate asked, Acting by, DuesPolicies policies) =>
            Answers.Done(await policies.SetRate(by, asked))
        );
    }

    private static async Task<Answer<MoneyPage<PayerLine>>> Payers(
        string id,
        string? only,
        DateOnly? month,
        string? name,
        int? page,
        Acting by,
        DuesDesk desk
    ) =>
        Enum.TryParse<PayerFilter>(only ?? nameof(PayerFilter.Arrears), ignoreCase: true, out var filter)
        && Enum.IsDefined(filter)
            ? Answers.Found(await desk.Payers(by, id, filter, month, name, page ?? 0))
            : Rulebook.Invalid;

    private static string AddressOf(HttpContext context) => context.Connection.RemoteIpAddress?.ToString() ?? "";
}
