using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Bench.Releases;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.OpenApi;
using Testing.OpenApi;
using Web.Reference;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>The API's document, from which the client's types are made, and the page that shows it.</summary>
public sealed class ApiDocumentTests(ApiDocumentTests.DescribedHub hub) : IClassFixture<ApiDocumentTests.DescribedHub>
{
    public sealed class DescribedHub : HubServer
    {
        public DescribedHub() => Adjust = ApiDocument.AddApiDocument;
    }

    /// <summary>HUB_WRITE_GOLDEN=1 rewrites the file. Read the diff before you commit it.</summary>
    [Fact]
    public async Task The_client_knows_the_API_as_it_is()
    {
        var document = await hub
            .Services.GetRequiredKeyedService<IOpenApiDocumentProvider>("v1")
            .GetOpenApiDocumentAsync();
        var told = await document.SerializeAsJsonAsync(OpenApiSpecVersion.OpenApi3_1) + "\n";
        if (Environment.GetEnvironmentVariable("HUB_WRITE_GOLDEN") == "1")
        {
            await File.WriteAllTextAsync(Known(), told);
        }

        Assert.Equal(await File.ReadAllTextAsync(Known()), told);
    }

    [Fact]
    public async Task The_hub_serves_the_document_that_the_client_knows()
    {
        using var caller = await hub.CallAsync(Tenant.Member);
        Assert.Equal(
            await File.ReadAllTextAsync(Known()),
            (await caller.GetAsync("/api/openapi.json")).Expect(HttpStatusCode.OK).Text
        );
    }

    [Fact]
    public async Task No_route_is_without_a_schema_for_its_answer()
    {
        var paths = JsonNode.Parse(await File.ReadAllTextAsync(Known()))!["paths"]!.AsObject();
        Assert.Empty(
            from path in paths
            from operation in path.Value!.AsObject()
            let answers = operation.Value!["responses"]!.AsObject().Where(static it => it.Key[0] is '2' or '3').ToList()
            where
                answers.Count == 0
                || answers.Exists(static it =>
                    it.Key is "200" or "201"
                    && it.Value!["content"]?.AsObject().All(static type => type.Value!["schema"] is not null) != true
                )
            select $"{operation.Key} {path.Key}"
        );
    }

    /// <summary>A new route needs a heading in the routes.md beside it.</summary>
    [Fact]
    public async Task Every_operation_has_one_note_and_no_note_names_a_missing_route()
    {
        var routes = RouteNotes.Operations(JsonNode.Parse(await File.ReadAllTextAsync(Known()))!).Keys;
        var noted = RouteNotes.All().Select(static note => note.Route).ToList();

        Assert.Empty(routes.Except(noted));
        Assert.Empty(noted.Except(routes));
        Assert.Distinct(noted);
    }

    [Fact]
    public async Task The_reference_says_who_may_call_each_operation_and_whether_it_is_public_and_changes_nothing_else()
    {
        using var caller = await hub.CallAsync(Tenant.Member);
        var answer = (await caller.GetAsync("/api/reference/openapi.json")).Expect(HttpStatusCode.OK);
        var reference = JsonNode.Parse(answer.Text)!;
        var known = JsonNode.Parse(await File.ReadAllTextAsync(Known()))!;
        var originals = RouteNotes.Operations(known);

        foreach (var (route, operation) in RouteNotes.Operations(reference))
        {
            var description = (string?)operation["description"];
            Assert.Matches(@"^\*\*Who may call:\*\* \S", description ?? route);
            Assert.EndsWith((string?)originals[route]["description"] ?? "", description, StringComparison.Ordinal);
            originals[route]["description"] = description;
            Assert.Equal(
                PublicApi.IsMarked(originals[route]) ? "Public API" : "The app's own",
                (string?)operation["x-badges"]![0]!["name"]
            );
            operation.AsObject().Remove("x-badges");
        }

        Assert.True(JsonNode.DeepEquals(known, reference));
    }

    [Fact]
    public async Task What_a_token_opens_or_the_manual_names_is_public()
    {
        var operations = RouteNotes.Operations(JsonNode.Parse(await File.ReadAllTextAsync(Known()))!);
        var marked = operations.Where(static it => PublicApi.IsMarked(it.Value)).Select(static it => it.Key).ToList();
        Assert.Equal(
            operations
                .Where(static it => it.Value["security"] is not null)
                .Select(static it => it.Key)
                .Concat(PublicApi.Documented)
                .Order(),
            marked.Order()
        );

        var (all, open) = (
            operations.Keys.Select(JsonTerms.WithoutNames).ToList(),
            marked.ConvertAll(JsonTerms.WithoutNames)
        );
        var named = Directory
            .GetFiles(Path.Combine(Repository.Root(), "docs", "api"), "*.md")
            .Concat(Directory.GetFiles(Path.Combine(Repository.Root(), "samples"), "*.cs", SearchOption.AllDirectories))
            .Select(static file =>
                File.ReadAllText(file).Replace("…/", "/api/gatherings/{id}/", StringComparison.Ordinal)
            )
            .SelectMany(static text => Regex.Matches(JsonTerms.WithoutNames(text), "([A-Z]+ )?/api(/[a-z{}-]+)+"))
            .Select(static it => it.Value)
            .ToList();
        Assert.NotEmpty(named);
        // A path without a method needs one public operation.
        Assert.DoesNotContain(named, name =>
            all.Exists(it => it.EndsWith(name, StringComparison.Ordinal))
            && !open.Exists(it => it.EndsWith(name, StringComparison.Ordinal))
        );
    }

    private static string Known() => Path.Combine(Repository.Root(), "Web", "ClientApp", "openapi.json");
}
