namespace Modules.Dues;

/// <summary>A member's own dues, a relative's link, and the officers' desk.</summary>
[Tags("Dues")]
[PartOf(OptionalPart.Dues)]
[OpenToUnconfirmed]
internal sealed class DuesRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/me/dues", async (Acting acting, DuesService dues) => Answers.Ok(await dues.Own(acting)))
            .Shows(Shown.Office);
        api.MapLazyGet("/me/dues/price", async (DateOnly? month, Acting acting, DuesService dues) =>
                Answers.Ok(await dues.Price(acting, month))
            )
            .Shows(Shown.Office);
        api.MapLazyPost(
            "/me/dues/orders",
            async (PayDues request, Acting acting, DuesService dues, HttpContext context) =>
                Answers.Either(
                    await dues.Pay(acting, request, AddressOf(context), context.Request.Headers.Origin.ToString())
                )
        );
        api.MapLazyPost("/me/dues/check", async (Acting acting, Orders orders, DuesService dues) =>
            {
                await orders.Check(acting.Actor.Member);
                return Answers.Ok(await dues.Own(acting));
            })
            .Shows(Shown.Dues);
        api.MapLazyGet("/me/dues/receipts/{id}", async (string id, Acting acting, DuesService dues) =>
                Answers.Found(await dues.Receipt(acting, id))
            )
            .AlwaysOn();
        api.MapLazyPost("/me/dues/requests", async (RequestDues request, Acting acting, DuesRequests requests) =>
            Answers.Done(await requests.Request(acting, request))
        );
        api.MapLazyPost("/me/dues/link", async (MakePayLink request, Acting acting, DuesService dues) =>
            Answers.Either(await dues.MakeLink(acting, request))
        );

        // The token travels in the body, so that no log of addresses holds it.
        api.MapLazyPost("/dues/link", async (UsePayLink request, DuesService dues) =>
                Answers.Either(await dues.OpenLink(request))
            )
            .AllowAnonymous();
        api.MapLazyPost("/dues/link/orders", async (UsePayLink request, DuesService dues, HttpContext context) =>
                Answers.Either(
                    await dues.PayByLink(request, AddressOf(context), context.Request.Headers.Origin.ToString())
                )
            )
            .AllowAnonymous();
        api.MapLazyPost("/dues/orders/{id}/check", async (string id, Orders orders) =>
                Answers.Found(await orders.Progress(id))
            )
            .AllowAnonymous();

        api.MapLazyGet("/nodes/{id}/dues", async (string id, DateOnly? month, Acting acting, DuesOverviews desk) =>
                Answers.Found(await desk.Read(acting, id, month))
            )
            .Shows(Shown.Dues);
        api.MapLazyGet("/nodes/{id}/dues/payers", Payers).Shows(Shown.Dues, DuesActions.PayersLook);
        api.MapLazyPost("/members/{id}/dues/look", async (string id, Acting acting, DuesService dues) =>
                Answers.Either(await dues.Look(acting, id))
            )
            .Shows(Shown.Dues);
        api.MapLazyPost("/books/{id}/gifts", async (string id, Acting acting, DuesService dues) =>
            Answers.Either(await dues.LookAtGifts(acting, id))
        );
        api.MapLazyPost(
            "/members/{id}/dues/cash",
            async (string id, TakeCash request, Acting acting, DuesService dues) =>
                Answers.Done(await dues.TakeCash(acting, id, request))
        );
        api.MapLazyPost(
            "/members/{id}/dues/base",
            async (string id, EnterBase request, Acting acting, BaseService bases) =>
                Answers.Done(await bases.Enter(acting, id, request))
        );
        api.MapLazyPost(
                "/dues/requests/{id}",
                async (string id, DecideDues request, Acting acting, DuesRequests requests) =>
                    Answers.Done(await requests.Decide(acting, id, request))
            )
            .AlwaysOn();
        api.MapLazyPost(
            "/dues/requests/{id}/end",
            async (string id, EndDuesGrant request, Acting acting, DuesGrants grants) =>
                Answers.Done(await grants.End(acting, id, request))
        );
        api.MapLazyGet(
                "/identity-checks",
                async (Acting acting, IdentityChecks checks, CancellationToken cancellation) =>
                    Answers.Ok(await checks.For(acting, cancellation))
            )
            .Shows(Shown.Request)
            .AlwaysOn();
        api.MapLazyPost("/identity-checks", async (ConfirmIdentities request, Acting acting, DuesRequests requests) =>
                Answers.Done(await requests.Confirm(acting, request))
            )
            .AlwaysOn();
        api.MapLazyPost("/dues/refunds/{id}/retry", async (string id, Acting acting, Refunds refunds) =>
            Answers.Done(await refunds.Retry(acting, id))
        );

        api.MapLazyGet("/dues/policies", async (Acting acting, DuesPolicies policies) =>
            Answers.Ok(await policies.Read(acting))
        );
        api.MapLazyPost("/dues/policies", async (SetDuesPolicy request, Acting acting, DuesPolicies policies) =>
            Answers.Done(await policies.Set(acting, request))
        );
        api.MapLazyPost("/dues/rates", async (SetExchangeRate request, Acting acting, DuesPolicies policies) =>
            Answers.Done(await policies.SetRate(acting, request))
        );
    }

    private static async Task<Answer<MoneyPage<PayerLine>>> Payers(
        string id,
        string? only,
        DateOnly? month,
        string? name,
        int? page,
        Acting acting,
        DuesOverviews desk
    ) =>
        Enum.TryParse<PayerFilter>(only ?? nameof(PayerFilter.Arrears), ignoreCase: true, out var filter)
        && Enum.IsDefined(filter)
            ? Answers.Found(await desk.Payers(acting, id, filter, month, name, page ?? 0))
            : CommonRefusals.Invalid;

    private static string AddressOf(HttpContext context) => context.Connection.RemoteIpAddress?.ToString() ?? "";
}
