using System.ComponentModel.DataAnnotations;
using System.Reflection;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Mvc.ApiExplorer;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.AspNetCore.StaticFiles;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.OpenApi;
using Platform.Http;
using Platform.Organisation;
using Web.Hosting;
using Web.Reference;

namespace Testing.OpenApi;

/// <summary>
/// Describes the HTTP API from its routes and records, for developers outside and for the client's types. What the framework
/// cannot know is put right here: how <see cref="ApiJson"/> writes values, which fields may be left out, and how routes refuse.
/// </summary>
public static partial class ApiDocument
{
    private const string Json = "application/json";
    private const string Token = "token";

    /// <summary>Refusals that any route may give, with what their status means.</summary>
    private static readonly (string Status, string Meaning)[] Refusals =
    [
        ("400", "The input is wrong; `fields` says where, if several are or a text is too long."),
        ("401", "Nobody is signed in."),
        ("403", "Not for this standing."),
        ("404", "Not there, or not for the caller: they look the same."),
        ("409", "It conflicts with what is."),
        ("429", "Too often; `Retry-After` says how many seconds to wait."),
        ("503", "The hub cannot store now. Nothing was done; try again."),
    ];

    public static void AddApiDocument(this IServiceCollection services) =>
        services.AddOpenApi(static options => Describe(options)).AddTransient<IApiDescriptionProvider, LiveSchemas>();

    private static void Describe(OpenApiOptions options)
    {
        options.ShouldInclude = static route =>
            route.RelativePath!.StartsWith("api/", StringComparison.Ordinal)
            || route.RelativePath.StartsWith(LiveSchemas.Prefix, StringComparison.Ordinal);
        options.AddSchemaTransformer(XmlComments.Describe);
        options.AddSchemaTransformer(Schema);
        options.AddOperationTransformer(Operation);
        options.AddOperationTransformer(RequestBodies.Describe);
        options.AddDocumentTransformer(LiveSchemas.Describe);
        options.AddDocumentTransformer(Document);
    }

    private static Task Schema(
        OpenApiSchema schema,
        OpenApiSchemaTransformerContext context,
        CancellationToken cancellation
    )
    {
        var type = context.JsonTypeInfo.Type;
        if ((Nullable.GetUnderlyingType(type) ?? type) == typeof(DateTimeOffset))
        {
            (schema.Type, schema.Format, schema.Description) = (
                JsonSchemaType.Integer,
                "int64",
                schema.Description ?? "Unix milliseconds."
            );
        }
        else if (type == typeof(FieldValues))
        {
            (schema.Type, schema.AdditionalProperties) = (JsonSchemaType.Object, new OpenApiSchema());
        }
        else if (schema.Type is { } told && (told & (JsonSchemaType.Integer | JsonSchemaType.Number)) != 0)
        {
            // Numbers are read from texts as well; nobody needs to know.
            (schema.Type, schema.Pattern) = (told & ~JsonSchemaType.String, null);
        }

        if (context.JsonPropertyInfo is { } field && LongTexts.DeclarationOf(field) is { } text)
        {
            var typed = schema.Items as OpenApiSchema ?? schema;
            typed.MaxLength = text.MaxLength;
            if (text.Lines)
            {
                typed.AddExtension("x-lines", new JsonNodeExtension(true));
            }
        }

        if (
            context.JsonPropertyInfo?.AttributeProvider is MemberInfo member
            && member.GetCustomAttribute<AllowedValuesAttribute>() is { } allowed
        )
        {
            schema.Enum = [.. allowed.Values.Select(static value => (JsonNode)$"{value}")];
        }

        // Null is never written. A request may leave out what says so, an answer leaves out what is null.
        schema.Type &= ~JsonSchemaType.Null;
        schema.Enum = schema.Enum?.Where(static value => value?.IsJsonNullSentinel() == false).ToList();
        if (schema.Properties is { } properties)
        {
            var isRequested = context.ParameterDescription is not null;
            schema.Required = context
                .JsonTypeInfo.Properties.Where(p =>
                    properties.ContainsKey(p.Name)
                    && !(isRequested ? MayBeLeftOut(p) : IsLeftOut(p))
                    && !(LiveSchemas.IsRequest(type) && MayBeLeftOut(p))
                )
                .Select(static p => p.Name)
                .ToHashSet();
        }

        return Task.CompletedTask;
    }

    private static bool MayBeLeftOut(JsonPropertyInfo property) =>
        property.AssociatedParameter?.AttributeProvider is ParameterInfo { IsOptional: true };

    private static bool IsLeftOut(JsonPropertyInfo property) =>
        property.IsGetNullable
        || Nullable.GetUnderlyingType(property.PropertyType) is not null
        || property.AttributeProvider?.IsDefined(typeof(JsonIgnoreAttribute), inherit: true) == true;

    private static Task Operation(
        OpenApiOperation operation,
        OpenApiOperationTransformerContext context,
        CancellationToken cancellation
    )
    {
        var (route, metadata) = (context.Description, context.Description.ActionDescriptor.EndpointMetadata);
        var (method, path) = (route.HttpMethod!, route.RelativePath!);
        operation.OperationId =
            method.ToLowerInvariant()
            + string.Concat(
                Words()
                    .Matches(path["api/".Length..])
                    .Select(static word => char.ToUpperInvariant(word.Value[0]) + word.Value[1..])
            );
        operation.Tags = new HashSet<OpenApiTagReference>
        {
            new(metadata.OfType<ITagsMetadata>().Single().Tags.Single(), context.Document),
        };

        // What a parameter reads from the path by itself is not described.
        operation.Parameters ??= [];
        foreach (
            var name in Holes()
                .Matches(path)
                .Select(static hole => hole.Groups[1].Value)
                .Except(operation.Parameters.Select(static p => p.Name))
        )
        {
            operation.Parameters.Insert(
                0,
                new OpenApiParameter
                {
                    Name = name,
                    In = ParameterLocation.Path,
                    Required = true,
                    Schema = new OpenApiSchema { Type = JsonSchemaType.String },
                }
            );
        }

        if (method != HttpMethods.Get)
        {
            operation.Parameters.Add(new OpenApiParameterReference(OwnOrigin.Header, context.Document));
        }

        if (TokenAccess.All.TryGetValue($"{method} /{path}", out var scope))
        {
            operation.Security =
            [
                new()
                {
                    [new OpenApiSecuritySchemeReference(Token, context.Document)] = [$"{scope}".ToLowerInvariant()],
                },
                [],
            ];
        }

        var named = $"{method} /{path.Replace(":int}", "}", StringComparison.Ordinal)}";
        if (TokenAccess.All.ContainsKey(named) || PublicApi.Documented.Contains(named))
        {
            operation.AddExtension(PublicApi.Extension, new JsonNodeExtension(true));
        }

        var responses = operation.Responses ??= [];
        if (responses.ContainsKey("201") && responses.Remove("200", out var made))
        {
            responses["201"] = made;
        }
        else if (new FileExtensionContentTypeProvider().TryGetContentType(path, out var file))
        {
            responses["200"] = new OpenApiResponse
            {
                Description = "The file.",
                Content = RequestBodies.Content(
                    file,
                    new OpenApiSchema { Type = JsonSchemaType.String, Format = "binary" }
                ),
            };
        }

        var open = metadata.OfType<IAllowAnonymous>().Any();
        foreach (
            var (status, _) in Refusals.Where(it =>
                it.Status switch
                {
                    "401" => !open,
                    "409" => method != HttpMethods.Get,
                    _ => true,
                }
            )
        )
        {
            responses[status] = new OpenApiResponseReference(status, context.Document);
        }

        return Task.CompletedTask;
    }

    private static async Task Document(
        OpenApiDocument document,
        OpenApiDocumentTransformerContext context,
        CancellationToken cancellation
    )
    {
        document.Info = new OpenApiInfo
        {
            Title = "Hub",
            Version = HealthRoutes.Protocol,
            Description =
                "Operations marked **Public API** (`x-public`) are for other programs. The others are the app's own, and may change in any release. Sign in first, and the session is a cookie; programs use a token. Moments are Unix milliseconds, ids are opaque, and new fields and values may come. What happens live comes over `/hub`, which docs/api/protocol.md describes; the schema `ActivityEvents` lists its events.",
        };
        document.Servers = [];
        var paths = document.Paths;
        document.Paths = [];
        foreach (var (path, item) in paths.OrderBy(static path => path.Key, StringComparer.Ordinal))
        {
            document.Paths.Add(path, item);
        }

        document.Tags = document
            .Paths.Values.SelectMany(static path => path.Operations!.Values)
            .SelectMany(static operation => operation.Tags!)
            .Select(static tag => tag.Reference.Id!)
            .Distinct()
            .Order(StringComparer.Ordinal)
            .Select(static name => new OpenApiTag { Name = name })
            .ToHashSet();
        document.AddComponent(
            OwnOrigin.Header,
            new OpenApiParameter
            {
                Name = OwnOrigin.Header,
                In = ParameterLocation.Header,
                Required = true,
                Description = "Whatever changes something comes from a client that says so.",
                Schema = new OpenApiSchema
                {
                    Type = JsonSchemaType.String,
                    Enum = ["1"],
                    Default = "1",
                },
            }
        );
        document.AddComponent(
            Token,
            new OpenApiSecurityScheme
            {
                Type = SecuritySchemeType.Http,
                Scheme = "bearer",
                Description =
                    $"Made under 我 › 设置 › 日历订阅. It opens only the routes that name one of its scopes, and needs no `{OwnOrigin.Header}`.",
            }
        );
        document.AddComponent(
            nameof(RefusalView),
            await context.GetOrCreateSchemaAsync(typeof(RefusalView), cancellationToken: cancellation)
        );
        foreach (var (status, meaning) in Refusals)
        {
            document.AddComponent(
                status,
                new OpenApiResponse
                {
                    Description = meaning,
                    Content = RequestBodies.Content(Json, new OpenApiSchemaReference(nameof(RefusalView), document)),
                }
            );
        }

        foreach (var operation in document.Paths.Values.SelectMany(static path => path.Operations!.Values))
        {
            // What a command does stands where it is declared, and so does what an answer tells.
            OpenApiMediaType? body = null,
                answer = null;
            operation.RequestBody?.Content?.TryGetValue(Json, out body);
            operation.Responses!.First().Value.Content?.TryGetValue(Json, out answer);
            body?.Schema = NeverNull(body.Schema!);
            operation.Description ??= (body ?? answer)?.Schema?.Description;
        }

        foreach (
            var schema in document
                .Components!.Schemas!.Values.OfType<OpenApiSchema>()
                .Where(static schema => schema.Properties is not null)
        )
        {
            foreach (var (name, property) in schema.Properties!.ToArray())
            {
                schema.Properties![name] = NeverNull(property);
            }
        }
    }

    private static IOpenApiSchema NeverNull(IOpenApiSchema schema) => schema.OneOf is [_, var it] ? it : schema;

    [GeneratedRegex("[A-Za-z]+")]
    private static partial Regex Words();

    [GeneratedRegex("{([a-z]+)")]
    private static partial Regex Holes();
}
