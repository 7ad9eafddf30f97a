# Built by `npm run example:image`, in a folder that has the client and what it depends on.
FROM node:26-slim
WORKDIR /app
COPY . /app
USER node
CMD ["node", "client.mjs"]
