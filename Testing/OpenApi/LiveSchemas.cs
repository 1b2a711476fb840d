using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc.Abstractions;
using Microsoft.AspNetCore.Mvc.ApiExplorer;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using Web.Live;

namespace Testing.OpenApi;

/// <summary>
/// Adds the records of the live connection to the OpenAPI document's components. The framework only describes types that a route
/// uses, so this invents a route for each record and removes those routes from the finished document.
/// </summary>
internal sealed class LiveSchemas : IApiDescriptionProvider
{
    public const string Prefix = "hub/";
    private const string Json = "application/json";

    private static readonly MethodInfo[] EventMethods = typeof(IActivityClient).GetMethods();
    private static readonly Type[] Records = typeof(ActivityHub).Assembly.GetExportedTypes();

    private static readonly Type[] Requests =
    [
        .. typeof(ActivityHub)
            .GetMethods(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly)
            .SelectMany(static method => method.GetParameters())
            .Select(static parameter => parameter.ParameterType)
            .Intersect(Records),
    ];

    private static readonly Type[] Described =
    [
        .. EventMethods
            .Select(ArgumentOf)
            .Concat(Requests)
            .Concat([
                typeof(AckAnswer),
                typeof(HelloAnswer),
                typeof(JoinAnswer),
                typeof(ReplayAnswer),
                typeof(HighlightsAnswer),
            ])
            .Concat(Records.Where(static type => type.BaseType == typeof(SerializedAnswer)))
            .Concat(Records.Select(BaseOf).OfType<Type>())
            .Distinct(),
    ];

    /// <summary>The lowest order runs last in <see cref="OnProvidersExecuted"/>, so HTTP routes describe a shared record first.</summary>
    public int Order => int.MinValue;

    public static bool IsRequest(Type type) => Requests.Contains(type);

    public void OnProvidersExecuting(ApiDescriptionProviderContext context) { }

    public void OnProvidersExecuted(ApiDescriptionProviderContext context)
    {
        foreach (var type in Described)
        {
            var response = new ApiResponseType { StatusCode = StatusCodes.Status200OK, Type = type };
            response.ApiResponseFormats.Add(new ApiResponseFormat { MediaType = Json });
            context.Results.Add(
                new ApiDescription
                {
                    HttpMethod = HttpMethods.Get,
                    RelativePath = PathOf(type),
                    ActionDescriptor = new ActionDescriptor { EndpointMetadata = [new TagsAttribute("Live")] },
                    SupportedResponseTypes = { response },
                }
            );
        }
    }

    /// <summary>Adds <c>ActivityEvents</c>, with a property for each event, and applies the records' attributes.</summary>
    public static Task Describe(
        OpenApiDocument document,
        OpenApiDocumentTransformerContext context,
        CancellationToken cancellation
    )
    {
        var events = EventMethods.ToDictionary(
            static method => JsonNamingPolicy.CamelCase.ConvertName(method.Name),
            method =>
                document
                    .Paths[$"/{PathOf(ArgumentOf(method))}"]
                    .Operations![HttpMethod.Get]
                    .Responses!["200"]
                    .Content![Json]
                    .Schema!
        );
        document.AddComponent(
            "ActivityEvents",
            new OpenApiSchema
            {
                Type = JsonSchemaType.Object,
                Description = "The argument of each event that `/hub` sends, by the event's name.",
                Properties = events,
                Required = events.Keys.ToHashSet(),
            }
        );
        Array.ForEach(Described, type => document.Paths.Remove($"/{PathOf(type)}"));

        OpenApiSchema SchemaOf(Type type) => (OpenApiSchema)document.Components!.Schemas![type.Name];
        foreach (var type in Records)
        {
            for (var parent = BaseOf(type); parent is not null; parent = BaseOf(parent))
            {
                Extend(SchemaOf(type), SchemaOf(parent));
            }

            if (type.IsDefined(typeof(WrittenAsArrayAttribute)))
            {
                MakeArray(SchemaOf(type));
            }
        }

        return Task.CompletedTask;
    }

    private static void Extend(OpenApiSchema schema, OpenApiSchema parent)
    {
        foreach (var (name, property) in parent.Properties!)
        {
            if (schema.Properties!.TryAdd(name, property) && parent.Required!.Contains(name))
            {
                schema.Required!.Add(name);
            }
        }
    }

    // The library has no property for the keyword prefixItems.
    private static void MakeArray(OpenApiSchema schema)
    {
        var items = new JsonArray([
            .. schema.Properties!.Values.Select(static value => new JsonObject
            {
                ["type"] = $"{value.Type}".ToLowerInvariant(),
            }),
        ]);
        (schema.Type, schema.Properties, schema.Required) = (JsonSchemaType.Array, null, null);
        (schema.MinItems, schema.MaxItems) = (items.Count, items.Count);
        schema.Extensions = new Dictionary<string, IOpenApiExtension>
        {
            ["prefixItems"] = new JsonNodeExtension(items),
        };
    }

    private static Type ArgumentOf(MethodInfo method) => method.GetParameters().Single().ParameterType;

    private static Type? BaseOf(Type type) => type.GetCustomAttribute<ExtendsAttribute>()?.Base;

    private static string PathOf(Type type) => Prefix + type.Name;
}
