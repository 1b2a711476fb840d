using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using Platform.Http;

namespace Testing.OpenApi;

/// <summary>Describes the request bodies that routes read themselves.</summary>
internal static class RequestBodies
{
    public static async Task Describe(
        OpenApiOperation operation,
        OpenApiOperationTransformerContext context,
        CancellationToken cancellation
    )
    {
        if (context.Description.ActionDescriptor.EndpointMetadata.OfType<RouteBody>().LastOrDefault() is not { } body)
        {
            return;
        }

        var content = Content(
            body.MediaType,
            await context.GetOrCreateSchemaAsync(body.Type, cancellationToken: cancellation)
        );
        operation.RequestBody = new OpenApiRequestBody { Required = true, Content = content };
        if (!body.HasChoices)
        {
            return;
        }

        var choices = await context.GetOrCreateSchemaAsync(typeof(TableChoices), cancellationToken: cancellation);
        choices.Required = null;
        context.Document!.AddComponent(nameof(TableChoices), choices);
        content["multipart/form-data"] = new OpenApiMediaType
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

    public static Dictionary<string, OpenApiMediaType> Content(string mediaType, IOpenApiSchema schema) =>
        new() { [mediaType] = new() { Schema = schema } };
}
