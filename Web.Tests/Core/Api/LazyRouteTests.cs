using System.Net;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Platform.Http;
using Web.Hosting;
using Web.Tests.Support;

namespace Web.Tests.Core;

public sealed class LazyRouteTests(HubServer hub) : IClassFixture<HubServer>
{
    private IEnumerable<(string Path, LazyHandler? Handler)> Routes =>
        from endpoint in hub.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
        where endpoint.Metadata.GetMetadata<IHttpMethodMetadata>() is not null
        select (endpoint.RoutePattern.RawText!, endpoint.Metadata.GetMetadata<LazyHandler>());

    [Fact]
    public void No_route_of_the_API_is_compiled_by_the_framework_at_the_start() =>
        Assert.Empty(
            from route in Routes
            where route.Handler is null && route.Path.StartsWith("/api/", StringComparison.Ordinal)
            select route.Path
        );

    [Fact]
    public void The_way_in_is_compiled_ahead_and_other_routes_are_not()
    {
        WarmRoutes.Compile(hub.Services);

        var compiled = Routes.Where(static it => it.Handler?.IsCompiled == true).Select(static it => it.Path).ToList();
        Assert.Empty(WarmRoutes.Routes.Append("/api/sign-in").Except(compiled));
        Assert.DoesNotContain("/api/transfers", compiled);
    }

    [Theory]
    [InlineData("after=", HttpStatusCode.OK)]
    [InlineData("After=&count=&before=", HttpStatusCode.OK)]
    [InlineData("after&after=", HttpStatusCode.OK)]
    [InlineData("after=&count=many", HttpStatusCode.BadRequest)]
    public async Task An_empty_number_in_a_query_counts_as_left_out(string query, HttpStatusCode status)
    {
        using var officer = await hub.CallAsync(Tenant.Officer);
        var id = TestGatherings.NewId();
        (await officer.PostAsync("/api/gatherings", TestGatherings.Body(id))).Expect(HttpStatusCode.Created);

        (await officer.GetAsync($"/api/gatherings/{id}/log?{query}")).Expect(status);
    }
}
