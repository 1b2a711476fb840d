using Microsoft.AspNetCore.Builder;
using Microsoft.OpenApi;

namespace Web.Core;

/// <summary>Describes request bodies that routes read themselves.</summary>
internal static class RouteBodies
{
    /// <summary>Describes a body that the route reads by itself.</summary>
    public static RouteHandlerBuilder Takes<T>(this RouteHandlerBuilder route, string mediaType) =>
        route.AddOpenApiOperationTransformer(
            async (operation, context, cancellation) =>
                operation.RequestBody = new OpenApiRequestBody
                {
                    Required = true,
                    Content = Content(
                        mediaType,
                        await context.GetOrCreateSchemaAsync(typeof(T), cancellationToken: cancellation)
                    ),
                }
        );

    /// <summary>
    /// Describes the body of an import: the file alone, or a form of the file and what was chosen in its preview.
    /// </summary>
    public static RouteHandlerBuilder TakesTable(this RouteHandlerBuilder route) =>
        route
            .Takes<Stream>("application/octet-stream")
            .AddOpenApiOperationTransformer(
                async (operation, context, cancellation) =>
                {
                    var choices = await context.GetOrCreateSchemaAsync(
                        typeof(TableChoices),
                        cancellationToken: cancellation
                    );
                    choices.Required = null;
                    context.Document!.AddComponent(nameof(TableChoices), choices);
                    operation.RequestBody!.Content!["multipart/form-data"] = new OpenApiMediaType
                    {
                        Schema = new OpenApiSchema
                        {
                            Type = JsonSchemaType.Object,
                            Required = new HashSet<string> { "file" },
                            Properties = new Dictionary<string, IOpenApiSchema>
                            {
                                ["file"] = new OpenApiSchema { Type = JsonSchemaType.String, Format = "binary" },
                                ["choices"] = new OpenApiSchemaReference(nameof(TableChoices), context.Document),
                            },
                        },
                    };
                }
            );

    public static Dictionary<string, OpenApiMediaType> Content(string mediaType, IOpenApiSchema schema) =>
        new() { [mediaType] = new() { Schema = schema } };
}
